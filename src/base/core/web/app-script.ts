// Builds the script and the job options of an app from its form values. The launch and its preview both use this.

export type Values = Readonly<Record<string, string>>;

/**
 * Values are exported as variables and never become part of a command. They are inserted below the `#SBATCH` lines,
 * which sbatch reads only up to the first command.
 */
export function scriptWithValues(script: string, values: Values): string {
  const variables = Object.entries(values).map(([name, value]) => `export ${name}='${value.replaceAll("'", `'\\''`)}'`);
  const lines = [...(script.startsWith('#!') ? [] : ['#!/bin/bash -l']), ...script.split(/\r?\n/), ''];
  return lines
    .toSpliced(
      lines.findIndex((line) => /^\s*[^\s#]/.test(line)),
      0,
      ...variables,
    )
    .join('\n');
}

const placeholder = /\{(\w+)\}/g;

export function placeholdersIn(text: string | number | undefined): readonly string[] {
  return [...String(text).matchAll(placeholder)].map(([, name = '']) => name);
}

/** An option that refers to an empty field is omitted, so Slurm's default applies. */
export function optionsWithValues(
  slurm: Readonly<Record<string, string | number>>,
  values: Values,
): readonly (readonly [name: string, value: string])[] {
  return Object.entries(slurm)
    .filter(([, text]) => placeholdersIn(text).every((name) => values[name] !== ''))
    .map(([key, text]) => [key, String(text).replaceAll(placeholder, (whole, name: string) => values[name] ?? whole)]);
}

/** What a launch with these typed values submits. The launch trims each value in the same way. */
export function previewOf(
  {script, slurm}: {readonly script: string; readonly slurm: Values},
  typed: Values,
): {readonly options: string; readonly script: string} {
  const values = Object.fromEntries(Object.entries(typed).map(([name, value]) => [name, value.trim()]));
  const options = optionsWithValues(slurm, values).map(([name, value]) => `${name}: ${value}`);
  return {options: options.join('\n'), script: scriptWithValues(script, values)};
}
