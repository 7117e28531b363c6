// The built-in interactive apps (programs/apps): the packages that nodes need for them, their directories and the
// states of a session.

export const builtInApps = ['desktop', 'jupyter', 'shell', 'terminal'] as const;

/** On every machine that runs sessions. */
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

/** On the shared volume. */
export function appFolders(mount: string): Readonly<Record<'root' | 'apps' | 'templates' | 'nodes', string>> {
  const root = `${mount}/hpcha-web`;
  return {root, apps: `${root}/apps`, templates: `${root}/templates`, nodes: `${root}/nodes`};
}

export const fieldTypes = ['text', 'number', 'choice', 'file', 'image'] as const;

/** A session's socket says something at least so often in both directions: a controller without power says no goodbye. */
export const heartbeatMs = 1000;

/** Why a session is over, as programs/apps/session.py tells it. */
export const sessionEnds = ['ended', 'idle', 'failed'] as const;

/** `unknown`: Slurm does not answer. */
export const sessionStates = ['waiting', 'starting', 'running', 'unknown', ...sessionEnds] as const;

export type SessionState = (typeof sessionStates)[number];

export function isOver({state}: {readonly state: SessionState}): boolean {
  return sessionEnds.some((end) => end === state);
}
