// The roles of hosts in an Ansible inventory. Each is also the default name of its group, and an option of
// `config init`.

export const roles = ['controllers', 'witness', 'compute', 'login'] as const;
export type Role = (typeof roles)[number];
