// Decides whether apps that serve web pages are offered (docs/decisions/0033-one-origin-per-app-session.md).

import type {Finding} from '../finding.ts';

type PageSettings = {readonly domain?: string | undefined; readonly accept_port_reuse?: boolean | undefined};
type ConfiguredApps = PageSettings & {
  readonly built_in: readonly string[];
  readonly own: Readonly<Record<string, {readonly serve?: string | undefined}>>;
};

/**
 * Without host names, sessions take turns at the same origins. A browser lets a tab that stays open act as the next
 * session at its origin, and the server cannot distinguish their requests.
 */
export function offersPages({domain, accept_port_reuse}: PageSettings): boolean {
  return domain !== undefined || accept_port_reuse === true;
}

/** Names the apps of the configuration that users cannot start. */
export function withheldAppFindings(apps: ConfiguredApps | undefined): readonly Finding[] {
  if (apps === undefined || offersPages(apps)) return [];
  const own = Object.entries(apps.own).flatMap(([name, {serve}]) => (serve === 'http' ? [name] : []));
  const withheld = [...apps.built_in.filter((name) => name === 'jupyter' && !(name in apps.own)), ...own];
  if (withheld.length === 0) return [];
  const params = {apps: withheld.join(', ')};
  return [{code: 'AppsNeedDomain', level: 'warning', where: 'cluster', service: 'web', params}];
}
