// The built-in interactive apps (programs/apps): the packages that nodes need for them, their directories and the
// states of a session.

export const builtInApps = ['desktop', 'jupyter', 'shell', 'terminal'] as const;

/** The packages for every host that runs sessions. */
export const sessionPackages: readonly string[] = ['python3'];

export const appPackages: Readonly<Record<(typeof builtInApps)[number], readonly string[]>> = {
  desktop: [
    'tigervnc-standalone-server',
    'xauth',
    'dbus',
    'openbox',
    'tint2',
    'lxterminal',
    'fonts-dejavu-core',
    'fonts-nanum',
    'fcitx5',
    'fcitx5-hangul',
    'fcitx5-frontend-gtk3',
  ],
  jupyter: ['jupyter-notebook', 'python3-ipykernel'],
  shell: [],
  terminal: [],
};

/** The directories for apps and templates on the shared volume. */
export function appDirectories(parent: string): Readonly<Record<'root' | 'apps' | 'templates' | 'nodes', string>> {
  const root = `${parent}/hpcha-web`;
  return {root, apps: `${root}/apps`, templates: `${root}/templates`, nodes: `${root}/nodes`};
}

/** The directory in a user's first root that has their sessions, including the secrets. */
export const sessionsDirectoryName = '.hpcha-sessions';

export const fieldTypes = ['text', 'number', 'choice', 'file', 'image'] as const;

/**
 * Both ends of a session's socket send a message at least this often, because a controller that loses power does not
 * close its connections.
 */
export const heartbeatMs = 1000;

/** Why a session ended, as programs/apps/session.py reports it. */
export const sessionEndStates = ['ended', 'idle', 'failed'] as const;

/** `unknown` means that Slurm does not respond. */
export const sessionStates = ['waiting', 'starting', 'running', 'unknown', ...sessionEndStates] as const;

export type SessionState = (typeof sessionStates)[number];

export function isSessionOver({state}: {readonly state: SessionState}): boolean {
  return sessionEndStates.some((end) => end === state);
}
