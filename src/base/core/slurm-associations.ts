// The records by which a controller knows the users that `setup` has added to Slurm accounts.

import {lastWrittenDirectory} from './written-files.ts';

export type Association = {readonly user: string; readonly account: string};

/**
 * programs/slurm/converge-entity.sh keeps one file here for each QOS, account and association. The other controllers have
 * an empty file for each association.
 */
export const sacctmgrRecordDirectory = `${lastWrittenDirectory}/sacctmgr`;

const prefix = `${sacctmgrRecordDirectory}/user.`;

export function associationRecordPath({user, account}: Association): string {
  return `${prefix}${user}.account=${account}`;
}

export function recordedAssociations(paths: readonly string[]): readonly Association[] {
  return paths.flatMap((path) => {
    const [user, account] = path.startsWith(prefix) ? path.slice(prefix.length).split('.account=') : [];
    return user === undefined || account === undefined ? [] : [{user, account}];
  });
}
