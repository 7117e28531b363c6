// How a value is written into each kind of file so that its reader gets exactly that value back. A value that needs no quotes is
// written as it is: files that were written before stay the same to the byte.

export {unquoted, withoutComment} from './config-syntax.ts'; // FORWARD
export {isReservedDatabaseUser, isUnusableInRedis, isUnusableInSentinel, isUnusableInSlurm} from './unusable-values.ts'; // FORWARD

type Value = string | number;

/** No file of ours holds control characters, and a secret's value is not known yet when a template is filled in. */
const unwritable = /[\p{Cc}\uE000\uE001]/u;

function plain(value: Value, file: string): string {
  const text = String(value);
  if (unwritable.test(text)) throw new Error(`a value holds a character that ${file} cannot carry`);
  return text;
}

function refuse(text: string, pattern: RegExp, file: string): string {
  if (text === '' || pattern.test(text)) throw new Error(`${file} cannot carry ${JSON.stringify(text)}`);
  return text;
}

/** Within single quotes whatever it holds, for places that were always written so. */
function shellQuoted(value: Value): string {
  return `'${plain(value, 'a shell program').replaceAll("'", `'\\''`)}'`;
}

/** One word of sh or bash (POSIX, Shell Command Language, 2.2 Quoting). */
function shell(value: Value): string {
  const text = plain(value, 'a shell program');
  return /^$|^[#~]|[:=]~|[\s|&;<>()$`\\"'*?[\]{}!]/u.test(text) ? shellQuoted(text) : text;
}

/** A part of a text that the template has in double quotes. */
function shellWithin(value: Value): string {
  return plain(value, 'a shell program').replaceAll(/[\\"$`]/g, '\\$&');
}

/** The rest of a line of a unit, where only specifiers are replaced: ConditionPathExists=, Description= (systemd.unit(5)). */
function unitLine(value: Value): string {
  const text = plain(value, 'a unit of systemd');
  return refuse(text, /^\s|[\s\\]$/u, 'a line of a unit').replaceAll('%', '%%');
}

/** One word of a list in a unit: RequiresMountsFor=, ReadWritePaths=, Environment= (systemd.syntax(7), Quoting). */
function unitWord(value: Value): string {
  const text = plain(value, 'a unit of systemd').replaceAll('%', '%%').replaceAll('\\', '\\\\');
  return /^$|[\s"']/u.test(text) ? `"${text.replaceAll('"', '\\"')}"` : text;
}

/** One argument of a command in a unit: there `$` stands for a variable, and a lone `;` divides commands (systemd.service(5)). */
function unitArgument(value: Value): string {
  const text = unitWord(value).replaceAll('$', '$$$$');
  return text === ';' ? '";"' : text;
}

/** A value of slurm.conf: `#` begins a comment also within quotes, and nothing escapes a quote (Slurm, parse_config.c). */
function slurm(value: Value): string {
  const text = refuse(plain(value, 'slurm.conf'), /"/, 'slurm.conf').replaceAll(/[\\#]/g, '\\$&');
  return /\s/u.test(text) ? `"${text}"` : text;
}

/** One word of redis.conf and sentinel.conf (Redis, sdssplitargs). */
function redis(value: Value): string {
  const text = plain(value, 'redis.conf');
  return /^$|[\s"']/u.test(text) ? `"${text.replaceAll(/["\\]/g, '\\$&')}"` : text;
}

/** A value of an option file of MariaDB, where `#` begins a comment anywhere (MariaDB, my_default.c). */
function mariadb(value: Value): string {
  const text = plain(value, 'an option file of MariaDB');
  return /^$|^\s|\s$|[#"'\\]/u.test(text) ? `"${text.replaceAll(/["\\]/g, '\\$&')}"` : text;
}

/** One parameter of nginx, which has no way to write a dollar sign (nginx, ngx_conf_file.c). */
function nginx(value: Value): string {
  const text = refuse(plain(value, 'the configuration of nginx'), /\$/, 'the configuration of nginx');
  return /[\s;{}"'\\#]/u.test(text) ? `"${text.replaceAll(/["\\]/g, '\\$&')}"` : text;
}

/** One word of chrony.conf, which knows no quotes. */
function chrony(value: Value): string {
  return refuse(plain(value, 'chrony.conf'), /\s|^[!;#%]/u, 'chrony.conf');
}

/** One word of keepalived.conf, where `!` and `#` begin a comment and `$` a definition. */
function keepalived(value: Value): string {
  return refuse(plain(value, 'keepalived.conf'), /^[@~]|[\s!#$"'\\{}]/u, 'keepalived.conf');
}

/** A scalar of YAML that is read as text: what would be nothing, or no plain scalar, stands in quotes. */
function yaml(value: Value): string {
  const text = plain(value, 'a YAML file');
  return /^(|~|null)$|^[\s!&*\-?|>@`"'%#{}[\],:]|: |:$| #|\s$/iu.test(text) ? JSON.stringify(text) : text;
}

/** A field of /etc/fstab: blanks and backslashes as octal numbers (getmntent(3)), and `#`, which some readers take for a comment. */
function fstab(value: Value): string {
  return plain(value, '/etc/fstab').replaceAll(
    /[ \\#]/g,
    (sign) => `\\${sign.charCodeAt(0).toString(8).padStart(3, '0')}`,
  );
}

/** What a field of /etc/fstab or of the kernel's table of mounts stands for. */
export function readFstabField(field: string): string {
  return field.replaceAll(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8)));
}

/** One function a kind of file. Each throws a plain Error where that file cannot carry the value: the configuration refuses it before. */
export const quote = {
  ...{shell, shellQuoted, shellWithin, unitLine, unitWord, unitArgument, slurm, redis, mariadb},
  ...{nginx, chrony, keepalived, yaml, fstab},
};
