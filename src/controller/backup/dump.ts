// What a dump contains, as its file names and its file PROBLEMS state it (docs/development/formats.md#backups).

export type Dump = {
  readonly name: string;
  readonly databases: readonly string[];
  /** The lines of PROBLEMS: `skipped: WHAT` for a single object, and `missing: PART: ERROR` for a whole part. */
  readonly problems: readonly string[];
};

const suffix = '.sql.gz';
/** MariaDB gives this prefix to a directory that is not a database. Version 0.1.0 dumped those too. */
const strayPrefix = '#mysql50#';

export function parseDump(name: string, files: readonly string[], problemsText: string): Dump {
  const databases = files
    .filter((file) => file.endsWith(suffix) && !file.startsWith(strayPrefix))
    .map((file) => file.slice(0, -suffix.length).replaceAll('@002f', '/'));
  return {name, databases: databases.sort(), problems: problemsText.split('\n').filter((line) => line !== '')};
}

/** The parts that could not be saved, such as `the database auth_db` or `Slurm's state`. */
export function missingParts({problems}: Dump): readonly string[] {
  return problems.flatMap((line) => /^missing: (.*?)(?:: |$)/.exec(line)?.[1] ?? []);
}

/** This includes the part `the database accounts`. */
export function lacksSomeDatabase(dump: Dump): boolean {
  return missingParts(dump).some((part) => part.startsWith('the database '));
}

/** Only the dump in a snapshot can lack them, because users' files are also saved while Galera is down. */
export function lacksAllDatabases(dump: Dump): boolean {
  return missingParts(dump).includes('all databases');
}
