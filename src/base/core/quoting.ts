// Quotes a value for each kind of configuration file, so that the file's parser reads back exactly that value. A value
// that needs no quotes is written unchanged, which keeps previously deployed files byte for byte the same.

type Value = string | number;

/**
 * No generated file may contain control characters. The two private-use characters mark secrets, whose values are not
 * known yet when a template is rendered.
 */
const unwritable = /[\p{Cc}\uE000\uE001]/u;

function printableText(value: Value, file: string): string {
  const text = String(value);
  if (unwritable.test(text)) throw new Error(`a value holds a character that ${file} cannot carry`);
  return text;
}

function rejectIfMatches(text: string, pattern: RegExp, file: string): string {
  if (text === '' || pattern.test(text)) throw new Error(`${file} cannot carry ${JSON.stringify(text)}`);
  return text;
}

/** Always adds single quotes, for the places where deployed files have always had them. */
function shellQuoted(value: Value): string {
  return `'${printableText(value, 'a shell program').replaceAll("'", `'\\''`)}'`;
}

/** One argument for sh or bash (POSIX, Shell Command Language, 2.2 Quoting). */
function shell(value: Value): string {
  const text = printableText(value, 'a shell program');
  return /^$|^[#~]|[:=]~|[\s|&;<>()$`\\"'*?[\]{}!]/u.test(text) ? shellQuoted(text) : text;
}

/** A value inside a string that the template puts in double quotes. */
function shellWithin(value: Value): string {
  return printableText(value, 'a shell program').replaceAll(/[\\"$`]/g, '\\$&');
}

/**
 * The rest of a unit file's line where only specifiers are expanded, as in ConditionPathExists= or Description=
 * (systemd.unit(5)).
 */
function unitLine(value: Value): string {
  const text = printableText(value, 'a unit of systemd');
  return rejectIfMatches(text, /^\s|[\s\\]$/u, 'a line of a unit').replaceAll('%', '%%');
}

/**
 * One item of a list in a unit file, as in RequiresMountsFor=, ReadWritePaths= or Environment= (systemd.syntax(7),
 * Quoting).
 */
function unitWord(value: Value): string {
  const text = printableText(value, 'a unit of systemd').replaceAll('%', '%%').replaceAll('\\', '\\\\');
  return /^$|[\s"']/u.test(text) ? `"${text.replaceAll('"', '\\"')}"` : text;
}

/**
 * One command argument in a unit file, where `$` starts a variable and a lone `;` separates commands
 * (systemd.service(5)).
 */
function unitArgument(value: Value): string {
  const text = unitWord(value).replaceAll('$', '$$$$');
  return text === ';' ? '";"' : text;
}

/**
 * A value in slurm.conf, where `#` starts a comment even inside quotes and a quote cannot be escaped (Slurm,
 * parse_config.c).
 */
function slurm(value: Value): string {
  const text = rejectIfMatches(printableText(value, 'slurm.conf'), /"/, 'slurm.conf').replaceAll(/[\\#]/g, '\\$&');
  return /\s/u.test(text) ? `"${text}"` : text;
}

/** One argument in redis.conf or sentinel.conf (Redis, sdssplitargs). */
function redis(value: Value): string {
  const text = printableText(value, 'redis.conf');
  return /^$|[\s"']/u.test(text) ? `"${text.replaceAll(/["\\]/g, '\\$&')}"` : text;
}

/** A value in a MariaDB option file, where `#` starts a comment anywhere (MariaDB, my_default.c). */
function mariadb(value: Value): string {
  const text = printableText(value, 'an option file of MariaDB');
  return /^$|^\s|\s$|[#"'\\]/u.test(text) ? `"${text.replaceAll(/["\\]/g, '\\$&')}"` : text;
}

/** One parameter for nginx, which cannot escape a dollar sign (nginx, ngx_conf_file.c). */
function nginx(value: Value): string {
  const text = rejectIfMatches(printableText(value, 'the configuration of nginx'), /\$/, 'the configuration of nginx');
  return /[\s;{}"'\\#]/u.test(text) ? `"${text.replaceAll(/["\\]/g, '\\$&')}"` : text;
}

/** One argument in chrony.conf, which has no quoting. */
function chrony(value: Value): string {
  return rejectIfMatches(printableText(value, 'chrony.conf'), /\s|^[!;#%]/u, 'chrony.conf');
}

/** One argument in keepalived.conf, where `!` and `#` start a comment and `$` starts a definition. */
function keepalived(value: Value): string {
  return rejectIfMatches(printableText(value, 'keepalived.conf'), /^[@~]|[\s!#$"'\\{}]/u, 'keepalived.conf');
}

/** A YAML string. It is quoted if it would otherwise be null or not a valid plain scalar. */
function yaml(value: Value): string {
  const text = printableText(value, 'a YAML file');
  return /^(|~|null)$|^[\s!&*\-?|>@`"'%#{}[\],:]|: |:$| #|\s$/iu.test(text) ? JSON.stringify(text) : text;
}

/**
 * A field of /etc/fstab. Spaces and backslashes become octal escapes (getmntent(3)), and so does `#`, which some
 * parsers treat as a comment.
 */
function fstab(value: Value): string {
  return printableText(value, '/etc/fstab').replaceAll(
    /[ \\#]/g,
    (character) => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`,
  );
}

/** Decodes a field of /etc/fstab or of the kernel's mount table. */
export function readFstabField(field: string): string {
  return field.replaceAll(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8)));
}

/**
 * One function per kind of file. Each throws a plain Error for a value that the file cannot represent. Configuration
 * validation should already have rejected such a value.
 */
export const quote = {
  ...{shell, shellQuoted, shellWithin, unitLine, unitWord, unitArgument, slurm, redis, mariadb},
  ...{nginx, chrony, keepalived, yaml, fstab},
};
