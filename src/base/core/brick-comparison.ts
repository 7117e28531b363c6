// The files in which a controller records what is known about its brick's content (docs/volume-repair.md).

export const repairStateDirectory = '/var/lib/hpcha/gluster-repair';

/** It exists from boot to an orderly shutdown. All that the brick received before its modification time is on disk. */
export const flushedFile = `${repairStateDirectory}/flushed`;

/** It exists from the moment that the brick's disk is full until it becomes `unsettledFile`, and has that time. */
export const fullFile = `${repairStateDirectory}/full`;

/**
 * It exists after an unclean boot or a full disk, until all bricks were compared. Whatever changed after its
 * modification time may be damaged.
 */
export const unsettledFile = `${repairStateDirectory}/unsettled`;

/** glusterd does not start while this exists. */
export const heldBrickFile = '/run/hpcha/gluster-brick-held';

/** The paths that the last scheduled comparison repaired, and those that it could not. Each ends with a NUL. */
export const repairedFile = `${repairStateDirectory}/content-repaired`;
export const differingFile = `${repairStateDirectory}/content-differing`;

/** It exists if the last comparison stopped with an error. */
export const comparisonFailedFile = `${repairStateDirectory}/comparison-failed`;

/** From this many entries in a heal index on, a probe does not even try to list them. */
export const largeHealBacklog = 1_000;
