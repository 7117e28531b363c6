// A separate lab for one long test, with an editable configuration and a load of writes to every store.

import {existsSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';
import {execa} from 'execa';
import {expect, vi} from 'vitest';
import {type Document, parseDocument} from 'yaml';
import {openLab} from '../../../src/lab/handle.ts';
import {cli, statusOf} from './cli.ts';
import {saveJournalsAndWipe} from './journals.ts';

export type OwnLab = Awaited<ReturnType<typeof ownLab>>;

/** With HPCHA_TEST_LAB that lab is used as it is, and stays. */
export async function ownLab(usual: string, ...kind: readonly string[]) {
  const kept = process.env['HPCHA_TEST_LAB'];
  const name = kept ?? usual;
  const end = async () => {
    if (kept !== undefined) return;
    await saveJournalsAndWipe(name);
  };
  await end();
  const up = await cli(['lab', 'up', '--install-host-packages', '--name', name, ...kind], {timeoutMs: 1_800_000});
  expect(up.exitCode, up.stderr).toBe(0);
  const lab = await openLab(name);
  const config = join(lab.paths.dir, 'own.yaml');
  const isNew = !existsSync(config);
  if (isNew) writeFileSync(config, readFileSync(lab.config), {mode: 0o600});
  const net = /vip: ([\d.]+)\.100/.exec(readFileSync(config, 'utf8'))?.[1] ?? '';
  const attempt = (words: string, target = name) =>
    cli([...words.split(' '), '--config', config, '--yes', '--confirm', target, '--reason', 'a long test'], {
      timeoutMs: 3_000_000,
    });
  return {
    lab,
    name,
    config,
    net,
    isNew,
    end,
    attempt,
    /** Its disk becomes that of the save `bare`. */
    async reinstall(host: string) {
      await lab.poweroff(host);
      await execa('cp', [
        '--sparse=always',
        join(lab.paths.saves, 'bare', `${host}.img`),
        join(lab.paths.dir, 'machines', host, 'disk.img'),
      ]);
      await lab.poweron(host);
    },
    /** The current value in the file's `environment` section. */
    variable: (key: string) => String(parseDocument(readFileSync(config, 'utf8')).getIn(['environment', key])),
    edit(change: (document: Document) => void) {
      const document = parseDocument(readFileSync(config, 'utf8'));
      change(document);
      writeFileSync(config, String(document));
    },
    async on(host: string, command: string, input?: string) {
      const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 300_000, ...(input && {input})});
      expect(exitCode, `${host}: ${command}\n${stdout}${stderr}`).toBe(0);
      return stdout.trim();
    },
    async run(words: string, target = name) {
      const {exitCode, stdout, stderr, tookMs} = await attempt(words, target);
      expect(exitCode, `${words}\n${stdout.slice(-2500)}${stderr.slice(-2500)}`).toBe(0);
      process.stdout.write(`${words}: ${Math.round(tookMs / 1000)} s\n`);
      return stdout;
    },
    /** Waits until no problem remains except frequent VIP moves. Unlike expect.poll, this also works in a hook. */
    calm: (...but: readonly string[]) =>
      vi.waitFor(
        async () => {
          const {findings} = (await statusOf(config)).status;
          const problems = findings.filter(
            ({level, code}) => level !== 'info' && !['VipFlapping', ...but].includes(code),
          );
          expect(problems.map(({code, what}) => `${code}: ${what}`)).toEqual([]);
        },
        {timeout: 300_000, interval: 4000},
      ),
  };
}

/** Writes rows, keys and files through each host. `end` stops that, and expects every acknowledged write to exist. */
export async function startLoad({lab, on, variable}: OwnLab, hosts: readonly string[]) {
  const redis = () => `REDISCLI_AUTH='${variable('REDIS_PASSWORD')}' timeout 3 redis-cli`;
  await on(
    hosts[0] ?? '',
    `mariadb -e 'CREATE DATABASE IF NOT EXISTS shop; CREATE TABLE IF NOT EXISTS shop.sold (id BIGINT PRIMARY KEY)'; mkdir -p /mnt/glusterfs/work`,
  );
  const acknowledged: string[] = [];
  const origins = new Map<string, {host: string; at: number}>();
  const stores = ['row', 'key', 'file'].map((name) => ({name, at: Date.now(), gapMs: 0}));
  let next = Date.now();
  let goesOn = true;
  const write = (id: number) => `timeout 5 mariadb -e 'INSERT INTO shop.sold VALUES (${id})' && echo row${id}
master=$(${redis()} -p 26379 sentinel get-master-addr-by-name hpcha | head -n 1); [ "$(${redis()} -h $master sadd sold key${id})" = 1 ] && echo key${id}
echo file${id} | timeout -k 1 8 dd status=none conv=fsync of=/mnt/glusterfs/work/${id} && echo file${id}`;
  const loops = hosts.map(async (host) => {
    while (goesOn) {
      const said = await lab.ssh(host, write(next++), {timeoutMs: 20_000}).then(
        ({stdout}) => stdout,
        () => '',
      );
      for (const write of said.match(/^(row|key|file)\d+$/gm) ?? []) {
        acknowledged.push(write);
        origins.set(write, {host, at: Date.now()});
      }
      for (const store of stores) {
        store.gapMs = Math.max(store.gapMs, Date.now() - store.at);
        if (said.includes(store.name)) store.at = Date.now();
      }
      await pause(1500);
    }
  });
  return {
    /** Resolves when every store has taken another write. */
    async serves() {
      const from = acknowledged.length;
      await expect.poll(() => new Set(acknowledged.slice(from).map((each) => each[0])).size, {timeout: 60_000}).toBe(3);
    },
    /** No store promises to serve during `outage`, so its gaps do not count. Its acknowledged writes still do. */
    async withoutQuorum(outage: () => Promise<void>) {
      const gapsMs = stores.map(({gapMs}) => gapMs);
      await outage();
      for (const [index, store] of stores.entries()) store.gapMs = gapsMs[index];
    },
    /** An isolated Redis master accepts its own host's writes for min-replicas-max-lag, 10 s, and then loses them. */
    async end(host: string, isolated?: {readonly host: string; readonly at: number}) {
      goesOn = false;
      await Promise.all(loops);
      const there = new Set(
        (
          await on(
            host,
            `set -e; mariadb -Ne "SET wsrep_sync_wait=1; SELECT CONCAT('row', id) FROM shop.sold"; ${redis()} smembers sold; cat /mnt/glusterfs/work/*`,
          )
        ).split('\n'),
      );
      const lost = acknowledged.filter((each) => !there.has(each));
      // A write is recorded when its round ends, which waits up to 9 s for the hung volume.
      const isInRedisWindow = (write: string) =>
        write.startsWith('key') &&
        origins.get(write).host === isolated?.host &&
        Math.abs(origins.get(write).at - isolated.at) < 20_000;
      expect(lost.filter((write) => !isInRedisWindow(write))).toEqual([]);
      process.stdout.write(
        `${lost.length} of ${acknowledged.length} acknowledged writes lost; longest without a ${stores.map(({name, gapMs}) => `${name}: ${gapMs} ms`).join(', ')}\n`,
      );
      // Plans promise no spare controller meanwhile, but a quorum: no store is away for longer than a failover.
      expect(stores.filter(({gapMs}) => gapMs > 45_000)).toEqual([]);
    },
  };
}
