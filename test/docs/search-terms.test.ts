// Checks that the manual contains the words and error texts that administrators search for.

import {expect, it} from 'vitest';
import {readManual} from './support/pages.ts';

const searchTerms = [
  ...['troubleshooting', 'FAQ', 'glossary', 'requirements', 'prerequisite', 'sizing', 'RAM', 'rollback', 'SST', 'IST'],
  ...['RPO', 'disaster', 'health check', 'high availability', 'login node', 'NFS', 'Lustre', 'InfiniBand', 'XFS'],
  ...['DNS', 'SMTP', 'Keycloak', 'rotate', 'security', 'AppArmor', 'STONITH', 'IPMI', 'changelog', 'release notes'],
  ...['license', 'support', 'failover', 'quorum', 'backup', 'split-brain', 'split brain', 'fencing', 'firewall'],
  'uninstall',
];

const errorTexts = [
  'It may not be safe to bootstrap',
  'WSREP has not yet prepared',
  'failed to open gcomm',
  'Unable to contact slurm',
  'Invalid credential',
  'Input/output error',
  'READONLY',
  'NOAUTH',
  'CLUSTERDOWN',
  'Transport endpoint is not connected',
  'Peer Rejected',
];

const configurationKeys = ['smtp_port', 'max_time', 'features', 'known_hosts', 'db_password', 'hsts'];
const riskyOverrides = ['GaleraBelowMajority', 'GaleraSplitUnseen', 'GaleraRecoveryFailed'];

const pages = readManual();

function textOf(pathPattern: RegExp): string {
  return pages
    .filter(({path}) => pathPattern.test(path))
    .map(({text}) => text)
    .join('\n');
}

function missingFrom(text: string, terms: readonly string[]): readonly string[] {
  return terms.filter((term) => !new RegExp(`\\b${term}\\b`, 'i').test(text));
}

it('finds every search term as a whole word in the pages for administrators', () => {
  const administratorPages = textOf(/^(?!docs\/(development|decisions|reference|ko)\/)/);
  expect(missingFrom(administratorPages, searchTerms)).toEqual([]);
});

it('finds every error text on the troubleshooting page, in English and in Korean', () => {
  expect(missingFrom(textOf(/^docs\/troubleshooting\.md$/), errorTexts)).toEqual([]);
  expect(missingFrom(textOf(/^docs\/ko\/troubleshooting\.md$/), errorTexts)).toEqual([]);
});

it('finds rarely used configuration keys and risky override codes in the reference', () => {
  expect(missingFrom(textOf(/^docs\/reference\//), [...configurationKeys, ...riskyOverrides])).toEqual([]);
});

it('does not count a term that occurs only inside another word', () => {
  expect(missingFrom('The program lists it.', ['RAM', 'IST', 'program'])).toEqual(['RAM', 'IST']);
});
