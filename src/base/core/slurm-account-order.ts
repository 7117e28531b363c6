// Orders the Slurm accounts for sacctmgr. The file's order is lost for names that are numbers, such as grant IDs.

type Accounts = Readonly<Record<string, {readonly parent?: string | undefined}>>;

/** Accounts whose parents form a loop are omitted. An order that already has the parents first is kept. */
export function accountsParentsFirst(accounts: Accounts): readonly string[] {
  const waiting = new Map(Object.entries(accounts));
  const ordered: string[] = [];
  for (let before = -1; ordered.length > before; ) {
    before = ordered.length;
    for (const [name, {parent}] of waiting) {
      if (parent !== undefined && waiting.has(parent)) continue;
      waiting.delete(name);
      ordered.push(name);
    }
  }
  return ordered;
}
