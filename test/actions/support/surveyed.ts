// Snapshots in which the survey of each host is chosen by the test.

import type {ClusterConfig} from '../../../src/config/schema.ts';
import type {SurveyFacts} from '../../../src/core/facts/survey.ts';
import type {Snapshot} from '../../../src/core/snapshot.ts';
import {bareSnapshot, seen, survey, withReadings} from './cluster.ts';

type Found = Partial<SurveyFacts>;

export function surveyed(config: ClusterConfig, everywhere: Found, byHost: Record<string, Found> = {}): Snapshot {
  const surveys = [...config.nodes.controllers, ...config.nodes.compute_nodes].map(({hostname, ip_address}) => [
    hostname,
    seen(survey(ip_address, {...everywhere, ...byHost[hostname]})),
  ]);
  return withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys));
}
