// Finds the secrets that an operation refers to.

import type {Operation} from '../../base/core/operation.ts';
import {type Content, secretsIn} from '../../base/core/secret.ts';

/** The names of all secrets that an operation refers to. */
export function secretNames(operation: Operation): readonly string[] {
  switch (operation.kind) {
    case 'file':
    case 'block':
      return secretsIn(operation.content);
    case 'files':
      return operation.files.flatMap(({content}) => secretsIn(content));
    case 'sql':
      return [operation.look.query, operation.look.expect, ...operation.statements].flatMap((text) => secretsIn(text));
    case 'redis':
      return operation.commands
        .flat()
        .flatMap((word) => (typeof word === 'object' && 'secret' in word ? [word.secret] : []));
    case 'exec':
      return secretsIn(operation.stdin ?? ([] satisfies Content));
    // There is no default case, so that the compiler flags a new kind of operation that might carry secrets.
    case 'line':
    case 'directory':
    case 'user':
    case 'package':
    case 'unit':
    case 'restart':
    case 'mount':
    case 'verify':
    case 'program':
    case 'upload':
    case 'power':
    case 'shell':
    case 'drill':
      return [];
  }
}
