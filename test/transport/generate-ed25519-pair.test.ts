import {expect, it} from 'vitest';
import {generateEd25519Pair} from '../../src/engine/transport/generate-ed25519-pair.ts';

it('every one of 2,000 generated public keys has its full length', () => {
  const lengths = Array.from(
    {length: 2000},
    () => Buffer.from(generateEd25519Pair().public.split(' ')[1], 'base64').length,
  );
  // The name of the type (11 bytes) and the key (32 bytes) each follow a length of 4 bytes.
  expect([...new Set(lengths)]).toEqual([51]);
});
