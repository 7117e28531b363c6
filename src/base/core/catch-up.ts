// The names that the hosts, the plans and the probes share for catching up with missed revisions.

/** Below 1024, so that no user can listen in its place. */
export const catchUpPort = 722;

/** The service on a controller that brings other hosts up to date, and the name of its directories. */
export const catchUpUnit = 'hpcha-catch-up';

/** It contains 1 while this controller has not caught up. keepalived and Slurm's supervisor read it. */
export const behindFlag = '/run/hpcha/behind';

/** The revision whose users, hosts and Slurm files a run has written here. The run then starts the services. */
export const releasedFile = '/run/hpcha/released-revision';

/** A node is resumed after it has caught up only if its drain reason starts with this text. */
export const heldReasonPrefix = 'hpcha: has not caught up';

/** Prints the names of the settings that were edited by hand on a controller, and never their values. */
export const editedSettingsProgram = '/usr/local/lib/hpcha/edited-settings';
