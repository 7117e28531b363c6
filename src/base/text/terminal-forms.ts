// The forms of the commands that the console runs in the terminal. The portal does not offer them. A field `mode` is
// the subcommand.

import type {ActionField, ActionForm} from '../core/action-form.ts';
import type {Message} from '../core/message.ts';
import type {Danger} from '../core/plan.ts';
import {commandHelp} from './help/commands.ts';

const text = (name: string, en: string, ko: string, required = true): ActionField => ({
  name,
  kind: 'text',
  title: {en, ko},
  required,
});
const choice = (name: string, en: string, ko: string, choices: readonly string[]): ActionField => ({
  name,
  kind: 'choice',
  title: {en, ko},
  required: true,
  choices,
});
const flag = (name: string, en: string, ko: string): ActionField => ({
  name,
  kind: 'flag',
  title: {en, ko},
  required: false,
});

const hosts = text('hosts', 'hosts, such as node[001-008]', '호스트, 예: node[001-008]');
const userName = text('name', 'user name', '사용자 이름');

type FormOptions = {
  readonly positional?: readonly string[];
  readonly isReadOnly?: true;
  /** For a command that has no help of its own. */
  readonly title?: Message;
};

/** The title is the summary in the command's help. */
function form(
  id: string,
  danger: Danger,
  fields: readonly ActionField[],
  {title, ...terminal}: FormOptions = {},
): ActionForm {
  const help = commandHelp[id];
  const summary = title ?? help?.summary ?? {en: id, ko: id};
  const explain = {en: `hpcha-tui ${id}`, ko: `hpcha-tui ${id}`};
  return {id, title: summary, explain, danger, services: [], fields, terminal: {positional: [], ...terminal}};
}

/** `secrets` names what `rotate` can replace. */
export function terminalForms(secrets: readonly string[]): readonly ActionForm[] {
  return [
    form('doctor', 'safe', [], {isReadOnly: true}),
    form('exec', 'disruptive', [hosts, text('command', 'command line', '실행할 명령')], {
      positional: ['hosts', 'command'],
    }),
    form('report', 'safe', [text('from', 'first month, such as 2026-01', '시작 월, 예: 2026-01', false)], {
      isReadOnly: true,
    }),
    form(
      'user add',
      'disruptive',
      [
        userName,
        text('sshKey', 'public ssh key, or its file', 'ssh 공개 키 또는 그 파일', false),
        text('group', 'groups, separated by commas', '그룹(쉼표로 구분)', false),
        text('account', 'Slurm account', 'Slurm 어카운트', false),
      ],
      {positional: ['name']},
    ),
    ...['disable', 'enable', 'remove'].map((verb) =>
      form(`user ${verb}`, 'disruptive', [userName], {positional: ['name']}),
    ),
    form(
      'node add',
      'disruptive',
      [
        hosts,
        text('address', 'IP address of the first new host', '첫 번째 새 호스트의 IP 주소'),
        text('like', 'existing host whose settings are copied', '설정을 복사할 기존 호스트'),
        text('storageAddress', 'IP address on the storage network', '스토리지 네트워크의 IP 주소', false),
      ],
      {positional: ['hosts']},
    ),
    form('node replace', 'destructive', [text('host', 'host that was reinstalled', '다시 설치한 호스트')], {
      positional: ['host'],
    }),
    form('node remove', 'destructive', [hosts], {positional: ['hosts']}),
    form('upgrade', 'disruptive', [
      flag('reboot', 'reboot the hosts in turn', '호스트를 차례로 재부팅'),
      flag('ifNeeded', 'only the hosts that need it', '필요한 호스트만'),
      text('to', 'next release of the distribution', '배포판의 다음 릴리스', false),
    ]),
    form('rotate', 'disruptive', [choice('secret', 'secret to replace', '교체할 비밀 값', secrets)], {
      positional: ['secret'],
    }),
    form('power', 'disruptive', [choice('mode', 'operation', '동작', ['status', 'on', 'off']), hosts], {
      positional: ['hosts'],
    }),
    form('power off --all', 'destructive', [], {title: {en: 'shut down the whole cluster', ko: '클러스터 전체 종료'}}),
    form('power on --all', 'disruptive', [], {
      title: {en: 'power on the whole cluster', ko: '클러스터 전체 전원 켜기'},
    }),
    form('backup list', 'safe', [], {title: {en: 'list the snapshots', ko: '스냅샷 목록 표시'}}),
    form('backup verify', 'safe', [], {title: {en: 'test the latest backup', ko: '최신 백업 검증'}}),
    form('restore --all', 'destructive', [], {title: {en: 'restore the whole cluster', ko: '클러스터 전체 복원'}}),
    form('uninstall', 'destructive', []),
  ];
}
