// The three applications of the portal and their paths.

import type {Role} from '../api/session.ts';
import type {TextId} from '../words/catalogue.ts';

export type ApplicationName = 'dashboard' | 'monitoring' | 'admin';

export type Application = {
  readonly name: ApplicationName;
  readonly base: string;
  readonly title: TextId;
  /** The application is hidden from lower roles. The services enforce the role as well. */
  readonly role: Role;
};

export const applications: readonly Application[] = [
  {name: 'dashboard', base: '', title: 'app.dashboard', role: 'user'},
  {name: 'monitoring', base: '/monitoring', title: 'app.monitoring', role: 'user'},
  {name: 'admin', base: '/admin', title: 'app.admin', role: 'operator'},
];
