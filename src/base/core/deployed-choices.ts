// The traces by which a later `setup` recognizes the defaults that a cluster got when it was new.

/** This comment is in slurm.conf while ssh sessions on the compute nodes are adopted into jobs. */
export const pamAdoptComment = '# pam_slurm_adopt is on. To turn it off, set slurm.pam_adopt: false.';

export const vipHostKeyPath = '/etc/hpcha/vip_ssh_host_ed25519_key';
export const vipSshRulesPath = '/etc/hpcha-vip-ssh.nft';
