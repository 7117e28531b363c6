// A Block draws rows at an exact size. Everything on the screen is made of blocks.

import {Box, Text} from 'ink';
import {createContext, type ReactNode, useContext} from 'react';
import {blankRow, paintRow, type Row, type Size} from './kit/row.ts';
import {makeStyle, type Style} from './kit/style.ts';

export const StyleContext = createContext<Style>(makeStyle({theme: 'mono', glyphs: 'ascii', language: 'en'}));

export function useStyle(): Style {
  return useContext(StyleContext);
}

/**
 * Draws exactly `size.height` lines: missing rows are blank and extra rows are dropped. No row can shrink or overlap.
 */
export function Block({rows, size}: {readonly rows: readonly Row[]; readonly size: Size}): ReactNode {
  const style = useStyle();
  const lines = Array.from({length: size.height}, (_, index) => paintRow(rows[index] ?? blankRow, size.width, style));
  return (
    <Box flexDirection="column" flexShrink={0} width={size.width} height={size.height}>
      {lines.map((line, index) => (
        // A line is identified only by its position.
        <Box key={index} flexShrink={0} width={size.width} height={1}>
          <Text wrap="truncate">{line}</Text>
        </Box>
      ))}
    </Box>
  );
}
