// Configuration errors point at the right line, say what is valid, and make no misleading suggestion.

import {describe, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {formatMessage} from '../../src/engine/config/message.ts';
import {nearestWord} from '../../src/engine/config/nearest.ts';

const example = templateText('config/my_multihead_cluster.yaml').replaceAll('change-me', 'p-own');
const messages = (text: string): string => reviewConfig('c.yaml', text, {}).messages.map(formatMessage).join('\n');
const withChannel = (keys: string): string =>
  `${example}alerts: {channels: [{type: email, to: a@example.org, smtp_host: mail, ${keys}}]}\n`;

describe('the suggestion for a mistyped name', () => {
  const known = ['cpus', 'to', 'replay', 'status', 'smtp_host', 'smtp_port', 'password', 'ip_address', 'vip_prefix'];

  it.each([
    ['statsu', 'status'],
    ['CPU', 'cpus'],
    ['vip_prefx', 'vip_prefix'],
    ['ip', 'ip_address'],
    ['smtp_password', 'password'],
  ])('for %s is %s', (typed, expected) => {
    expect(nearestWord(typed, known)).toBe(expected);
  });

  it.each(['gpus', 'tls', 'deploy', 'smtp_user', 'smtp', ''])('is omitted for "%s"', (typed) => {
    expect(nearestWord(typed, known)).toBeUndefined();
  });
});

describe('an unknown key', () => {
  it('lists the valid keys together with the suggestion', () => {
    expect(messages(withChannel('smtp_user: kim'))).toContain(
      'did you mean "user"? (valid keys here: type, url, headers,',
    );
  });

  it('lists only the valid keys if none is close', () => {
    expect(messages(withChannel('zone: east'))).toContain('do: valid keys here: type,');
  });

  it('points from gpus to gres', () => {
    expect(messages(example.replace('# gres: gpu:a100:4', 'gpus: 4'))).toContain('did you mean "gres"?');
  });
});

describe('a setting that hpcha-tui manages', () => {
  const withOption = (option: string): string => example.replace('# options: {', `options: {${option}, `);

  it('names the key to use instead', () => {
    expect(messages(withOption('SlurmctldTimeout: 120'))).toMatch(
      /SlurmctldTimeout is managed by hpcha-tui .*\n {4}do: set slurm\.controller_timeout instead$/,
    );
  });

  it('explains a value that would break failover', () => {
    expect(messages(withOption('SchedulerParameters: no_backup_scheduling'))).toContain('after a failover');
  });
});

it('a key that another key requires says why and where to add it', () => {
  expect(messages(withChannel('user: kim'))).toContain(
    'password is required because user is set\n    do: add password to alerts.channels[0]',
  );
});

it('an unclosed bracket is reported on the line that opens it', () => {
  const line = example.split('\n').findIndex((each) => each.includes('name: my-cluster')) + 1;
  expect(messages(example.replace('name: my-cluster', 'name: [my'))).toMatch(
    new RegExp(`^c\\.yaml:${line}:\\d+: name: a bracket is not closed\n[^\n]*$`),
  );
});

it('a password whose whole section is missing is reported without a line number', () => {
  const text = example.replace(/^redis:\n( .*\n)+/m, '');
  expect(messages(text)).toMatch(/^c\.yaml: redis\.password: Redis requires a password/);
});

it('the error for two controllers suggests a witness', () => {
  const text = example.replace(/ {4}- hostname: server3\n.*\n.*\n/, '');
  expect(messages(text)).toContain('add a third controller, or add a small host as nodes.witness');
});

describe('the templates of config init', () => {
  const korean = templateText('config/my_multihead_cluster.ko.yaml').replaceAll('change-me', 'p-own');
  const withoutComments = (text: string): string => text.replaceAll(/ *#.*/g, '');
  /** Enables the optional keys. The witness stays disabled, because it excludes the example's third controller. */
  const uncommented = (text: string): string => text.replaceAll(/^( *)# (?!witness)( *(?:- \{|[a-z_]+:))/gm, '$1$2');

  it('differ only in their comments', () => {
    expect(withoutComments(uncommented(korean))).toBe(withoutComments(uncommented(example)));
  });

  it('are valid with every optional key enabled', () => {
    expect(uncommented(example)).toMatch(/^alerts:/m);
    expect(messages(uncommented(example))).toBe('');
  });
});
