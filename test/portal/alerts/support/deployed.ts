// What a controller has of a configuration after phase 6: the file without secrets, and the realtime credentials.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {basename, join} from 'node:path';
import {onTestFinished} from 'vitest';
import {baseFiles} from '../../../../src/actions/web/deploy-files.ts';
import {revealContent} from '../../../../src/base/core/secret.ts';
import {publicConfigText, readPublicConfig, secretValues} from '../../../../src/engine/config/public-config.ts';
import type {ClusterConfig} from '../../../../src/engine/config/schema.ts';
import type {Alert} from '../../../../src/portal/alerts/alert.ts';
import {sendAlert} from '../../../../src/portal/alerts/channels.ts';
import {readCredentialsFrom} from '../../../../src/portal/settings.ts';
import {configOf} from '../../../actions/support/cluster.ts';

export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-alerts-'));
  onTestFinished(() => rmSync(directory, {recursive: true, force: true}));
  return directory;
}

export function deployed(source: ClusterConfig, directory = temporaryDirectory()) {
  const files = source.nodes.controllers.slice(0, 1).flatMap((controller) => baseFiles(source, controller));
  for (const {path, content} of files.filter((each) => each.path.includes('/secrets/alert_')))
    writeFileSync(join(directory, basename(path)), revealContent(content, secretValues(source)));
  return {config: readPublicConfig(publicConfigText(source)), credential: readCredentialsFrom(directory)};
}

export const alert: Alert = {
  id: '0123456789abcdef0123456789abcdef',
  cluster: 'test',
  sender: 'server1',
  state: 'firing',
  level: 'critical',
  key: 'server3',
  subject: '[test] CRITICAL: server3 is down',
  text: 'server3 is down',
};

export function sendThrough(channel: object, changes: Partial<Alert> = {}, recipients?: readonly string[]) {
  const {config, credential} = deployed(configOf(3, {alerts: {channels: [channel]}}));
  return sendAlert(
    {channels: config.alerts?.channels ?? [], index: 0, credential},
    {...alert, ...changes},
    {recipients},
  );
}
