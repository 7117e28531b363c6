// Describes one page of an application: its path, title, shortcut and renderer.

import type {TablerIcon} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import type {Role} from '../api/session.ts';
import type {TextId} from '../words/catalogue.ts';

export type PageEntry = {
  /** The first path segment. It is empty for the home page. */
  readonly word: string;
  readonly title: TextId;
  readonly icon: TablerIcon;
  /** The key to press after `g`. */
  readonly key: string;
  readonly role?: Role;
  /** The entry does not exist for other roles, so they can have another page at the same path. */
  readonly onlyFor?: readonly Role[];
  /** Receives the remaining path segments. */
  readonly draw: (rest: readonly string[]) => ReactNode;
};
