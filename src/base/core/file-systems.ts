// Tells file systems that several hosts can share from local ones, by the type in the kernel's mount table.

/** A FUSE client that names no subtype, such as that of MooseFS, has the plain type `fuse`. */
const sharedType =
  /^(nfs4?|ceph|lustre|beegfs|gpfs|panfs|wekafs|gfs2|ocfs2|fuse(\.(glusterfs|ceph(-fuse)?|mfs|moosefs|lizardfs|juicefs|quobyte))?)$/;

/** The type shows only that sharing is possible. `setup` proves it by writing on one host and reading on the others. */
export function isSharedFileSystem(fstype: string | null | undefined): boolean {
  return sharedType.test(fstype ?? '');
}
