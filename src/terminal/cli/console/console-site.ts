// A cluster that the console shows, and the options of the console.

import type {Incident} from '../../../base/core/incident.ts';
import type {Alert} from '../../state/alert.ts';
import type {ConsoleDeps} from '../../state/console-deps.ts';
import type {ScreenChoice} from './terminal.ts';

/** One cluster, with the state that earlier sessions stored. */
export type ConsoleSite = {
  readonly deps: ConsoleDeps;
  readonly history?: readonly string[];
  readonly alerts?: readonly Alert[];
  readonly incidents?: readonly Incident[];
};

export type RunConsoleOptions = {
  /** The first site is shown initially. */
  readonly sites: readonly [ConsoleSite, ...ConsoleSite[]];
  readonly mode: 'watch' | 'operate' | 'watch-only';
  readonly bell: boolean;
  readonly choice: ScreenChoice;
  readonly terminal: ConsoleTerminal;
  /** Called before the console closes because a command has changed the configuration file. */
  readonly onConfigChanged?: () => void;
};

export type ConsoleTerminal = {
  readonly stdin: NodeJS.ReadStream;
  readonly stdout: NodeJS.WriteStream;
  readonly stderr: NodeJS.WriteStream;
};
