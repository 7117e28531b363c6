// Converts the legacy keys for GPUs, limits, single sign-on, alerts and software. The legacy scripts ignored most of
// them, so a value that could do harm when it first takes effect is reported or omitted.

import {t} from '../../../base/text/phrases.ts';
import {nonEmptyText, parseBoolean} from './old-file.ts';
import type {Convert} from './values.ts';

export const setting: Convert = (value) => (typeof value === 'boolean' ? (value ? 'yes' : 'no') : nonEmptyText(value));

export const ifEnabled =
  (section: string, convert: Convert): Convert =>
  (value, context) =>
    parseBoolean(context.old.at(section, 'enabled')) === true ? convert(value, context) : undefined;

export const ifSaml = ifEnabled('sso', (value, {old}) =>
  old.at('sso', 'type') === 'saml' ? nonEmptyText(value) : undefined,
);

/** A count of 0 means none. */
export const gres: Convert = (_value, {old, path}) => {
  const of = (...keys: readonly string[]) => nonEmptyText(old.at(...path.slice(0, 4), ...keys));
  const text =
    of('gres') ??
    ['gpu', of('gpu_type') ?? of('gpu', 'type'), of('gpus') ?? of('gpu', 'count') ?? '0'].filter(Boolean).join(':');
  return (
    text
      .split(',')
      .filter((item) => !item.endsWith(':0'))
      .join() || undefined
  );
};

export const tmpDisk: Convert = (value, {warn}) => {
  warn(
    t('the legacy scripts ignored this key, but it now takes effect: a node with a smaller /tmp receives no jobs'),
    t('compare with df -m /tmp, or remove the key'),
  );
  return value;
};

export const maxNodes: Convert = (value, {warn}) => {
  if (!/^\d+$/.test(String(value))) return undefined;
  if (Number(value) === 1)
    warn(
      t('the legacy scripts ignored this key, but it now takes effect: jobs in this partition are limited to one node'),
      t('remove the key unless this is intended'),
    );
  return value;
};

export const backupFrequency: Convert = (value) =>
  /^(hourly|\S+ \* \* \* \*)$/.test(String(value).trim()) ? 'hourly' : undefined;

/** A channel without an address, or with the example's address, is omitted. */
export const channelSetting: Convert = (value, {old, path, warn}) => {
  if (parseBoolean(old.at('monitoring', 'alerting', 'enabled')) === false) return undefined;
  const of = (key: string) => nonEmptyText(old.at(...path.slice(0, -1), key));
  const address = (of('webhook_url') ?? of('smtp_host') ?? '').replace(
    /^\$\{(\w+)\}$/,
    (_, name: string) => nonEmptyText(old.at('environment', name)) ?? '',
  );
  if (address !== '' && !/\bexample\.(com|org)\b|YOUR/.test(address)) return value;
  if (path.at(-1) === 'type')
    warn(
      t('this channel has no address or only the example address, so it is ignored'),
      t('set the address, then run: hpcha-tui test-alerts'),
    );
  return undefined;
};

export const images: Convert = (_value, {old}) => {
  const of = (key: string) => nonEmptyText(old.at('container_support', 'apptainer', key));
  const isOff =
    parseBoolean(old.at('container_support', 'apptainer', 'enabled')) !== true || of('sif_deployment_mode') === 'skip';
  const source = of('master_images_path');
  return isOff || source === undefined
    ? undefined
    : [{source, to: of('node_local_path') ?? '/opt/apptainers', optional: true}];
};

export const installsMpi: Convert = (value) => parseBoolean(value) || undefined;

export const apptainerAdvice: Convert = (value, {warn}) => {
  if (parseBoolean(value) !== true) return;
  warn(
    t('Apptainer is not installed, because Debian 12 and Ubuntu 22.04 have no package of it'),
    t("put Apptainer's own .deb file into the directory packages.local, and add apptainer to software.packages"),
  );
};
