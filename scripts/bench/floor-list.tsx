// The baseline for the console's measurements: the smallest Ink program with a list.

import {Box, render, Text, useInput} from 'ink';
import {useState} from 'react';

const rows = Array.from({length: 20}, (_, index) => `row ${index}`);

function List() {
  const [at, setAt] = useState(0);
  useInput((_, key) => setAt(key.downArrow ? at + 1 : at - 1));
  return (
    <Box flexDirection="column">
      {rows.map((row, index) => (
        <Text key={row} inverse={index === at}>
          {index === at ? '›' : ' '} {row}
        </Text>
      ))}
      <Text>q quit</Text>
    </Box>
  );
}

render(<List />, {interactive: true, alternateScreen: true, incrementalRendering: true, maxFps: 60});

// Node writes its compile cache only on a normal exit.
process.on('SIGTERM', () => process.exit());
