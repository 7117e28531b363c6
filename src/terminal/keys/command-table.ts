// The table of key bindings: the keys of each command, the pages on which they work, and whether the command can change
// the cluster. Input handling, the help and the hints line all read it.

import type {CommandId, Scope} from '../../base/core/command.ts';
import type {KeyPress} from './key-press.ts';

export type CommandEntry = {
  readonly id: CommandId;
  /** `global` applies on every layer that is not a text input and does not bind the key itself. */
  readonly scopes: readonly Scope[];
  /** Key names as in KeyPress. The hints line shows the first one. */
  readonly keys: readonly string[];
  /** Can lead to a change in the cluster, so the key is accepted only if it arrived alone, not in a burst of input. */
  readonly danger?: true;
  /** The position in the hints line, lowest first. Without one, the command has no hint. */
  readonly hint?: number;
};

const lists: readonly Scope[] = ['global'];
/** Text inputs. */
const textInputs: readonly Scope[] = ['confirm', 'field', 'acknowledge', 'command', 'filter', 'log-filter'];
/** Lists that `/` filters. */
const filterableLists: readonly Scope[] = [
  'overview',
  'service',
  'controller',
  'runs',
  'run',
  'events',
  'incidents',
  'sites',
  'actions',
  'choose',
  'plan',
  'help',
  'jobs',
  'nodes',
  'slurm-table',
];
const workloadPages: readonly Scope[] = ['jobs', 'job', 'nodes', 'slurm-table'];

export const commandTable: readonly CommandEntry[] = [
  {id: 'open', scopes: ['runs', 'run', 'plan'], keys: ['enter', 'right'], hint: 1},
  {id: 'open', scopes: ['overview', 'service', 'controller'], keys: ['enter'], hint: 1},
  {id: 'open', scopes: ['jobs', 'nodes'], keys: ['enter'], hint: 1},
  {id: 'next', scopes: workloadPages, keys: ['tab'], hint: 2},
  {id: 'previous', scopes: workloadPages, keys: ['shift+tab']},
  {id: 'select', scopes: ['jobs', 'nodes'], keys: ['space'], hint: 2},
  {id: 'select-all', scopes: ['jobs', 'nodes'], keys: ['*'], hint: 10},
  {id: 'select-array', scopes: ['jobs'], keys: ['A'], hint: 10},
  {id: 'period', scopes: ['jobs'], keys: ['t'], hint: 10},
  {id: 'job-cancel', scopes: ['jobs', 'job'], keys: ['C'], hint: 3},
  {id: 'job-hold', scopes: ['jobs', 'job'], keys: ['H'], hint: 3},
  {id: 'job-release', scopes: ['jobs', 'job'], keys: ['U'], hint: 9},
  {id: 'job-requeue', scopes: ['jobs', 'job'], keys: ['R'], hint: 9},
  {id: 'node-drain', scopes: ['nodes'], keys: ['D'], hint: 3},
  {id: 'node-resume', scopes: ['nodes'], keys: ['U'], hint: 3},
  {id: 'node-reboot', scopes: ['nodes'], keys: ['B'], hint: 9},
  {id: 'node-power', scopes: ['nodes'], keys: ['P'], hint: 9},
  {id: 'node-exec', scopes: ['nodes'], keys: ['X'], hint: 9},
  {id: 'column-right', scopes: ['nodes'], keys: ['right', 'l']},
  {id: 'column-left', scopes: ['nodes'], keys: ['left', 'h']},
  {id: 'column-right', scopes: ['overview', 'service'], keys: ['right'], hint: 12},
  {id: 'column-left', scopes: ['overview', 'service'], keys: ['left']},
  {id: 'evidence', scopes: ['overview', 'service', 'controller'], keys: ['e'], hint: 8},
  {
    id: 'open',
    scopes: ['actions', 'choose', 'events', 'incidents', 'incident', 'sites'],
    keys: ['enter', 'right'],
    hint: 1,
  },
  {id: 'accept', scopes: ['field', 'acknowledge', 'command', 'filter', 'log-filter'], keys: ['enter'], hint: 1},
  {id: 'show-plan', scopes: ['phases'], keys: ['enter'], hint: 1},
  {id: 'submit', scopes: ['confirm'], keys: ['enter'], danger: true, hint: 1},
  {id: 'yes', scopes: ['operate', 'plan', 'cancel', 'quit', 'attach'], keys: ['y'], danger: true, hint: 2},
  {id: 'override', scopes: ['plan'], keys: ['O'], danger: true, hint: 3},
  {id: 'range-first', scopes: ['phases'], keys: ['f'], hint: 3},
  {id: 'range-last', scopes: ['phases'], keys: ['t'], hint: 4},
  {id: 'range-only', scopes: ['phases'], keys: ['space'], hint: 5},
  {id: 'range-all', scopes: ['phases'], keys: ['a'], hint: 6},
  {id: 'show-same', scopes: ['plan'], keys: ['a'], hint: 6},
  {id: 'follow', scopes: ['run'], keys: ['f'], hint: 4},
  {id: 'commands', scopes: ['run', 'step', 'drill'], keys: ['w'], hint: 7},
  {id: 'undo', scopes: ['run', 'step', 'commands'], keys: ['u'], hint: 8},
  {id: 'cancel-run', scopes: ['run', 'drill'], keys: ['c'], hint: 5},
  {id: 'next-field', scopes: ['confirm'], keys: ['tab', 'shift+tab', 'down', 'up'], hint: 2},
  {id: 'next-offer', scopes: ['field'], keys: ['down', 'tab'], hint: 2},
  {id: 'previous-offer', scopes: ['field'], keys: ['up', 'shift+tab']},
  {id: 'complete', scopes: ['command'], keys: ['tab'], hint: 2},
  {id: 'older', scopes: ['command'], keys: ['up'], hint: 3},
  {id: 'newer', scopes: ['command'], keys: ['down']},
  {id: 'erase', scopes: textInputs, keys: ['backspace']},
  {id: 'erase-word', scopes: textInputs, keys: ['ctrl+w']},
  {id: 'erase-all', scopes: textInputs, keys: ['ctrl+u']},
  {id: 'caret-left', scopes: textInputs, keys: ['left']},
  {id: 'caret-right', scopes: textInputs, keys: ['right']},
  {id: 'caret-start', scopes: textInputs, keys: ['home', 'ctrl+a']},
  {id: 'caret-end', scopes: textInputs, keys: ['end', 'ctrl+e']},
  {id: 'no', scopes: ['operate', 'plan', 'cancel', 'quit', 'attach'], keys: ['n']},
  {id: 'back', scopes: ['global', ...textInputs], keys: ['esc'], hint: 4},
  {
    id: 'back',
    scopes: [
      'controller',
      'evidence',
      'reading',
      'events',
      'incidents',
      'incident',
      'sites',
      'runs',
      'run',
      'drill',
      'step',
      'help',
      'plan-step',
      'logs',
      'commands',
    ],
    keys: ['left', 'h'],
  },
  {id: 'service-1', scopes: ['global'], keys: ['1'], hint: 11},
  {id: 'service-2', scopes: ['global'], keys: ['2']},
  {id: 'service-3', scopes: ['global'], keys: ['3']},
  {id: 'service-4', scopes: ['global'], keys: ['4']},
  {id: 'service-5', scopes: ['global'], keys: ['5']},
  {id: 'service-6', scopes: ['global'], keys: ['6']},
  {id: 'service-7', scopes: ['global'], keys: ['7']},
  {id: 'next', scopes: ['overview', 'service', 'controller'], keys: ['tab'], hint: 12},
  {id: 'previous', scopes: ['overview', 'service', 'controller'], keys: ['shift+tab']},
  {id: 'remedy', scopes: ['overview', 'service', 'controller', 'incident', 'evidence'], keys: ['x'], hint: 3},
  {id: 'jobs', scopes: ['global'], keys: ['J'], hint: 5},
  {id: 'nodes', scopes: ['global'], keys: ['N'], hint: 5},
  {id: 'actions', scopes: ['global'], keys: ['a'], hint: 5},
  {id: 'phases', scopes: ['global'], keys: ['p'], hint: 13},
  {id: 'runs', scopes: ['global'], keys: ['r'], hint: 14},
  {id: 'drill', scopes: ['global'], keys: ['d'], hint: 6},
  {id: 'operate', scopes: ['global'], keys: ['o'], hint: 15},
  {id: 'events', scopes: ['global'], keys: ['v'], hint: 10},
  {id: 'incidents', scopes: ['global'], keys: ['i']},
  {id: 'sites', scopes: ['global'], keys: ['0']},
  {id: 'command', scopes: ['global'], keys: [':'], hint: 6},
  {id: 'filter', scopes: filterableLists, keys: ['/'], hint: 9},
  {
    id: 'sort',
    scopes: ['overview', 'service', 'controller', 'runs', 'events', 'sites', 'jobs', 'nodes'],
    keys: ['s'],
    hint: 19,
  },
  {id: 'refresh', scopes: ['global'], keys: ['ctrl+r']},
  {id: 'logs', scopes: ['global'], keys: ['L'], hint: 15},
  {id: 'log-pause', scopes: ['logs'], keys: ['space'], hint: 2},
  {id: 'follow', scopes: ['logs'], keys: ['f'], hint: 3},
  {id: 'log-filter', scopes: ['logs'], keys: ['/'], hint: 4},
  {id: 'log-priority', scopes: ['logs'], keys: ['w'], hint: 5},
  {id: 'next', scopes: ['logs'], keys: ['tab'], hint: 6},
  {id: 'log-unit', scopes: ['logs'], keys: ['u'], hint: 7},
  {id: 'log-span', scopes: ['logs'], keys: ['t'], hint: 8},
  {id: 'log-wrap', scopes: ['logs'], keys: ['z'], hint: 9},
  {id: 'replay-pause', scopes: ['global'], keys: ['space'], hint: 2},
  {id: 'replay-back', scopes: ['global'], keys: ['[']},
  {id: 'replay-forward', scopes: ['global'], keys: [']'], hint: 3},
  {id: 'replay-earlier', scopes: ['global'], keys: ['<', ',']},
  {id: 'replay-later', scopes: ['global'], keys: ['>', '.'], hint: 4},
  {id: 'replay-faster', scopes: ['global'], keys: ['+', '='], hint: 5},
  {id: 'replay-slower', scopes: ['global'], keys: ['-']},
  {id: 'save-ticket', scopes: ['global'], keys: ['ctrl+s']},
  {id: 'help', scopes: ['global'], keys: ['?'], hint: 30},
  {id: 'quit', scopes: ['global'], keys: ['q', 'ctrl+c'], hint: 31},
  {id: 'quit', scopes: textInputs, keys: ['ctrl+c']},
  {id: 'redraw', scopes: ['global', ...textInputs], keys: ['ctrl+l']},
  {id: 'down', scopes: lists, keys: ['j', 'down'], hint: 9},
  {id: 'up', scopes: lists, keys: ['k', 'up']},
  {id: 'page-down', scopes: lists, keys: ['pagedown', 'ctrl+f', 'ctrl+d']},
  {id: 'page-up', scopes: lists, keys: ['pageup', 'ctrl+b', 'ctrl+u']},
  {id: 'top', scopes: lists, keys: ['g', 'home']},
  {id: 'bottom', scopes: lists, keys: ['G', 'end']},
];

/** In these scopes only their own bindings apply, and every printable character is text. */
const textScopes: ReadonlySet<Scope> = new Set(textInputs);

/** Yes/no dialogs, in which navigation keys are disabled. */
const questionScopes: ReadonlySet<Scope> = new Set(['operate', 'cancel', 'quit', 'attach']);
const questionCommands: ReadonlySet<string> = new Set(['back', 'quit', 'redraw', 'yes', 'no']);

export function takesText(scope: Scope): boolean {
  return textScopes.has(scope);
}

/** The binding for this key in this scope. Undefined if there is none, or if a dangerous key did not arrive alone. */
export function findCommand(scope: Scope, press: KeyPress): CommandEntry | undefined {
  const entry = commandsIn(scope).find((candidate) => candidate.keys.includes(press.name));
  if (entry === undefined || (entry.danger === true && !press.alone)) return undefined;
  return entry;
}

/** All bindings that work in this scope: its own first, then the global ones whose keys it does not use. */
export function commandsIn(scope: Scope): readonly CommandEntry[] {
  const own = commandTable.filter((entry) => entry.scopes.includes(scope));
  if (textScopes.has(scope)) return own;
  const taken = new Set(own.flatMap((entry) => entry.keys));
  const global = commandTable
    .filter((entry) => entry.scopes.includes('global') && !own.includes(entry))
    .map((entry) => ({...entry, keys: entry.keys.filter((key) => !taken.has(key))}))
    .filter((entry) => entry.keys.length > 0)
    .filter((entry) => !questionScopes.has(scope) || questionCommands.has(entry.id));
  return [...own, ...global];
}
