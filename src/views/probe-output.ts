// Draws the commands of a probe, each with its time, its duration and its raw output.

import {formatAge, formatClock, formatDuration} from '../base/core/quantity.ts';
import type {CommandExchange} from '../base/core/read-command.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {type Row, rowWidth, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';

export function exchangeRows(
  exchanges: readonly CommandExchange[],
  state: ConsoleState,
  style: Style,
  width: number,
): readonly Row[] {
  return exchanges.flatMap((exchange) => [
    ...commandRows(exchange, state, style, width),
    ...outputRows(exchange, style, width),
    [],
  ]);
}

/** `$ gluster peer status`, with its time and duration on the right. */
function commandRows(exchange: CommandExchange, state: ConsoleState, style: Style, width: number): readonly Row[] {
  const when = style.text('evidence.sent', {
    clock: formatClock(exchange.at, state.zoneOffsetMinutes),
    age: formatAge(Math.max(0, state.now - exchange.at)),
    took: formatDuration(exchange.tookMs),
  });
  const sign = span(' $ ', 'accent');
  const [first = '', ...others] = wrap(exchange.command, width - 5);
  const head: Row = [sign, span(first, 'strong')];
  const time: Row = [span(when, 'dim')];
  const room = width - rowWidth(head) - rowWidth(time) - 3;
  const rest = others.map((line): Row => [span('   '), span(line, 'strong')]);
  if (room >= 0 && rest.length === 0) return [[...head, span(' '.repeat(room + 2)), ...time]];
  return [head, ...rest, [span('   '), ...time]];
}

/** Long lines are wrapped and never cut, because the end of a line may be what matters. */
export function rawRows(raw: string, style: Style, width: number): readonly Row[] {
  if (raw.trim() === '') return [[span(`     ${style.text('evidence.empty')}`, 'dim')]];
  return raw
    .replace(/\s+$/, '')
    .split('\n')
    .flatMap((line) => wrap(line.replaceAll('\t', '  '), width - 6))
    .map((line): Row => [span('     '), span(line)]);
}

function outputRows(exchange: CommandExchange, style: Style, width: number): readonly Row[] {
  if (exchange.kind === 'failed') {
    const sign = style.glyphs.level.unknown;
    return wrap(exchange.answer, width - 8).map(
      (line, index): Row => [span(index === 0 ? `   ${sign} ` : '     ', 'unknown'), span(line, 'unknown')],
    );
  }
  const cut: readonly Row[] =
    exchange.cut > 0 ? [[span(`     ${style.text('evidence.cut', {count: exchange.cut})}`, 'dim')]] : [];
  return [...rawRows(exchange.answer, style, width), ...cut];
}
