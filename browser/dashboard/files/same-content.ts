// Compares a file in the browser with one on the cluster, without transferring either.

import {checksumBlockBytes} from '../../../src/base/core/web/file-types.ts';
import {callApi} from '../../shared/api/call-api.ts';
import {getChecksums} from '../../shared/api/files.ts';

/** Resolves to false if either file cannot be read, so that the user decides. */
export async function hasSameContent(path: string, file: File): Promise<boolean> {
  const response = await callApi(getChecksums(path, file.size));
  if (response.kind === 'failed' || response.value === null) return false;
  for (const [index, expected] of response.value.entries()) {
    const block = file.slice(index * checksumBlockBytes, (index + 1) * checksumBlockBytes);
    const bytes = await block.arrayBuffer().catch(() => null);
    if (bytes === null) return false;
    const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
    if (btoa(String.fromCharCode(...digest)) !== expected) return false;
  }
  return true;
}
