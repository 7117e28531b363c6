// The apps and templates that are offered to one user. The files are read with that user's permissions, so their group
// decides who sees them.

import {hash} from 'node:crypto';
import {join} from 'node:path';
import {programText} from '../../assets.ts';
import {cleanText} from '../../base/core/clean-text.ts';
import {includesRole} from '../../base/core/web/accounts.ts';
import {offersPages} from '../../base/core/web/app-isolation.ts';
import {appDirectories} from '../../base/core/web/apps.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {t} from '../../base/text/phrases.ts';
import {type App, appNameSchema, parseApp} from '../../engine/config/app-schema.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {getent} from '../getent.ts';
import type {AsRequestOf} from '../helpers/user/protocol.ts';
import {queryDraft, queryOwnJob} from '../jobs/query-jobs.ts';
import {checkFields, isShellScript, scriptOf, slurmOptionsOf} from './form.ts';
import {maxAppBytes, readTemplates, type SkippedFile, tooLarge} from './read-templates.ts';
import type {AppUser} from './requests.ts';
import {disguiseFault, shapeFault} from './template-rules.ts';
import {listUserDirectory, readUserFile} from './user-files.ts';
import {writeTemplate} from './write-templates.ts';

export type OfferedTemplate = {
  readonly id: string;
  readonly version: string;
  readonly app: App;
  /** The uid of a template's owner, or null for an app of the site. */
  readonly owner: number | null;
  /** The group with which a template is shared. */
  readonly gid: number | null;
};

const maxSiteFiles = 1000;

function offered(id: string, app: App, owner: number | null = null, gid: number | null = null): OfferedTemplate {
  return {id, app, owner, gid, version: hash('sha256', JSON.stringify([owner, app])).slice(0, 32)};
}

async function siteAppsIn(folder: string) {
  const found = [];
  for (const name of (await listUserDirectory(folder, maxSiteFiles)).names) {
    const [file, id] = [join(folder, name), /^([^.].*)\.ya?ml$/i.exec(name)?.[1]];
    if (id === undefined) continue;
    const read = await readUserFile(file, maxAppBytes);
    if (read !== null) found.push({id, file, app: read.bytes === null ? {fault: tooLarge} : parseApp(read.bytes)});
  }
  return found;
}

/**
 * If two apps have the same name, one in the apps directory overrides `web.apps.own`, which overrides a built-in one.
 * With `onlyId`, no other template is read.
 */
export async function readCatalogue(
  {apps, settings, role, account}: AppUser,
  onlyId?: string,
): Promise<{readonly offers: readonly OfferedTemplate[]; readonly broken: readonly SkippedFile[]}> {
  const folders = appDirectories(settings.files.appsParent ?? settings.files.mount);
  const offers = new Map<string, OfferedTemplate>();
  const broken: SkippedFile[] = [];
  for (const {id, file, app} of [
    ...apps.built_in.map((id) => ({id, file: id, app: parseApp(Buffer.from(programText(`apps/${id}.yaml`)))})),
    ...Object.entries(apps.own).map(([id, app]) => ({id, file: id, app})),
    ...(await siteAppsIn(folders.apps)),
  ]) {
    if (!appNameSchema.safeParse(id).success) broken.push({file, fault: 'name: A-Z a-z 0-9 _ . -'});
    else if ('fault' in app) {
      broken.push({file, ...app});
      offers.delete(id);
    } else if (app.serve === 'http' && !offersPages(apps)) {
      broken.push({file, fault: t('it serves web pages, for which the administrator must set web.apps.domain')});
      offers.delete(id);
    } else offers.set(id, offered(id, app));
  }
  const {templates, skipped} = await readTemplates(folders.templates, account.uid, onlyId);
  broken.push(...skipped);
  for (const {id, facts, app} of templates) {
    const sharedWith = facts.mode & 0o040 ? facts.gid : null;
    // A template is always a batch job, whatever its file says.
    if (!offers.has(id)) offers.set(id, offered(id, {...app, serve: undefined, on: 'node'}, facts.uid, sharedWith));
  }
  return {offers: [...offers.values()].filter(({app}) => includesRole(role, app.role)), broken};
}

/** Resolves uids or gids to names. An ID without a name is returned as its number. */
export async function namesOf(
  database: 'passwd' | 'group',
  ids: readonly number[],
): Promise<ReadonlyMap<number, string>> {
  const names = new Map(ids.map((id) => [id, String(id)]));
  if (names.size === 0) return names;
  const stdout = await getent(database, [...names.values()]);
  for (const [, name = '', id] of stdout.matchAll(/^([^:\n]+):[^:\n]*:(\d+):/gm)) names.set(Number(id), name);
  return names;
}

export function ownGroups(): Promise<ReadonlyMap<number, string>> {
  return namesOf('group', process.getgroups?.() ?? []);
}

/** Throws `script-syntax`, `template-not-shell`, `template-foreign`, `input-invalid`. */
export async function saveTemplate(user: AppUser, {id, template, group}: AsRequestOf<'template-save'>): Promise<null> {
  const fault = shapeFault(template) ?? disguiseFault(template);
  if (fault !== undefined) throw new WebRefusal('input-invalid', fault);
  checkFields(template);
  const blank = Object.fromEntries(Object.keys(template.fields).map((name) => [name, '']));
  slurmOptionsOf(template, blank);
  if (isShellScript(scriptOf(template, blank))) {
    const {failed, stderr} = await runProcess(['bash', '-n', '-O', 'extglob'], {
      input: template.script.replaceAll('\r\n', '\n'),
      timeout: 5000,
    });
    if (failed) throw new WebRefusal('script-syntax', {why: cleanText(stderr).slice(0, 300).trim()});
  }
  const groups = await ownGroups();
  const gid = group === null ? user.account.gid : [...groups].find(([, name]) => name === group)?.[0];
  if (gid === undefined)
    throw new WebRefusal('input-invalid', {field: 'group', rule: 'one-of', values: [...groups.values()].join(', ')});
  await writeTemplate(user, id, JSON.stringify(template), group === null ? null : gid);
  return null;
}

/** Creates a template that submits the same request as a job. Throws `script-gone` or `job-foreign`. */
export async function templateOfJob(
  {run, home}: AppUser,
  id: string,
): Promise<Pick<App, 'title' | 'slurm' | 'script'>> {
  const job = await queryOwnJob(run, id);
  const {fields, script} = await queryDraft(run, job, home);
  return {title: job.name, script, slurm: fields};
}
