// The fields of the actions that no form starts, because they take several runs, edit the configuration file or run
// automatically. Their commands are written by hand.

import type {Fields} from '../../core/action-definition.ts';
import {findDistribution, releaseBefore} from '../../core/distribution.ts';
import {unixAccountField} from './testing.ts';

const flag = {kind: 'flag', default: false} as const;
const requiredText = {kind: 'text', required: true} as const;

export const commandOnlyActions = {
  'first-contact': {
    fields: {
      key: {
        ...requiredText,
        // The key becomes a line of authorized_keys, so it must be exactly one key on one line, without options.
        accepts: /^(ssh|ecdsa|sk)-[\w@.-]+ [\w+/=]+ [^\s]+$/,
        problem: {en: 'not a valid public key', ko: '올바른 공개 키가 아닙니다'},
      },
      hosts: {...requiredText, isList: true},
    },
  },
  'auto-recover-galera': {fields: {}},
  'restore-cluster': {fields: {from: {kind: 'text'}, host: {kind: 'controller'}}},
  // The host lists that are added and removed.
  node: {fields: {comes: {kind: 'text', default: ''}, goes: {kind: 'text', default: ''}}},
  upgrade: {
    fields: {
      to: {
        kind: 'text',
        normalize: (release) => findDistribution(release)?.codename ?? release,
        accepts: {test: (codename) => releaseBefore(codename) !== undefined},
        problem: {
          en: 'upgrading to this release is not supported; use bookworm, trixie, forky, jammy, noble or resolute',
          ko: '이 릴리스로는 업그레이드할 수 없습니다. 선택 가능: bookworm, trixie, forky, jammy, noble, resolute',
        },
      },
      emptyQueue: flag,
      reboot: flag,
      ifNeeded: flag,
      ownHost: {kind: 'text'},
    },
  },
  rotate: {fields: {secret: requiredText}},
  power: {
    fields: {
      state: {kind: 'choice', choices: ['on', 'off'], required: true},
      hosts: {kind: 'text'},
      all: flag,
      force: flag,
      // `power on --all` takes several runs, and the first one is limited to the controllers.
      part: {kind: 'choice', choices: ['controllers']},
    },
  },
  exec: {
    fields: {
      hosts: requiredText,
      command: {
        ...requiredText,
        accepts: /^.{1,4096}$/s,
        problem: {en: 'the command must not exceed 4096 characters', ko: '명령은 4096자 이하여야 합니다'},
      },
      user: {...unixAccountField, default: 'root'},
      seconds: {kind: 'number', default: 60},
    },
  },
  uninstall: {fields: {host: {kind: 'text'}, purge: flag}},
} as const satisfies Readonly<Record<string, {readonly fields: Fields}>>;
