// Parses the XML output of the gluster command into a generic tree.

import {XMLParser} from 'fast-xml-parser';
import {HpchaError} from '../../base/core/error.ts';
import {reportsGlusterLock} from '../../base/core/gluster-lock.ts';
import {t} from '../../base/text/phrases.ts';

/** An XML element with its children by name. Every child is stored in a list, even if it occurs only once. */
export type XmlNode = {readonly [name: string]: readonly (XmlNode | string)[]};

const parser = new XMLParser({ignoreAttributes: true, parseTagValue: false, isArray: (name) => name !== '?xml'});

/** Returns the content of cliOutput. Throws `command` if opRet is not 0, and `parse` for any other kind of document. */
export function parseCliOutput(text: string, where: string, what: string): XmlNode {
  const root = parseXml(text, where, what);
  const output = child(root, 'cliOutput');
  if (output === undefined) throw new HpchaError({code: 'parse', where, what: `${what}: ${firstLine(text)}`});
  if (childText(output, 'opRet') !== '0') {
    const reason = childText(output, 'opErrstr') || `opRet ${childText(output, 'opRet')}`;
    const busy = reportsGlusterLock(reason);
    throw new HpchaError({
      code: busy ? 'locked' : 'command',
      where,
      what: `${what}: ${reason}`,
    });
  }
  return output;
}

function parseXml(text: string, where: string, what: string): XmlNode {
  if (!text.trimStart().startsWith('<'))
    throw new HpchaError({code: 'command', where, what: `${what}: ${firstLine(text)}`});
  if (!text.includes('</cliOutput>'))
    throw new HpchaError({code: 'parse', where, what: t('{command}: the output is not valid XML', {command: what})});
  try {
    return toNode(parser.parse(text));
  } catch (cause) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('{command}: the output is not valid XML', {command: what}),
      cause,
    });
  }
}

function toNode(value: unknown): XmlNode {
  if (typeof value !== 'object' || value === null) return {};
  const entries = Object.entries(value).map(([name, content]): [string, readonly (XmlNode | string)[]] => [
    name,
    (Array.isArray(content) ? content : [content]).map((each: unknown) =>
      typeof each === 'object' && each !== null ? toNode(each) : String(each ?? ''),
    ),
  ]);
  return Object.fromEntries(entries);
}

function firstLine(text: string): string {
  return text.trim().split('\n')[0]?.slice(0, 200) ?? '';
}

/** Returns the first child element with that name. */
export function child(node: XmlNode | undefined, name: string): XmlNode | undefined {
  const first = node?.[name]?.[0];
  return typeof first === 'object' ? first : undefined;
}

/** Returns all child elements with that name. */
export function children(node: XmlNode | undefined, name: string): readonly XmlNode[] {
  return (node?.[name] ?? []).filter((each): each is XmlNode => typeof each === 'object');
}

/** Returns the text of the first child with that name, or '' if there is none. */
export function childText(node: XmlNode | undefined, name: string): string {
  const first = node?.[name]?.[0];
  if (typeof first === 'string') return first;
  const text = first?.['#text']?.[0];
  return typeof text === 'string' ? text : '';
}

/** Returns an integer, or null. `-` and `N/A` do not mean 0. */
export function childCount(node: XmlNode | undefined, name: string): number | null {
  const text = childText(node, name).trim();
  return /^\d+$/.test(text) ? Number(text) : null;
}
