// Snapshots in which the survey of each host is chosen by the test.

import type {SurveyFacts} from '../../../src/base/core/facts/survey.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {bareSnapshot, seen, survey, withReadings} from './cluster.ts';

type Found = Partial<SurveyFacts>;

export function surveyed(config: ClusterConfig, everywhere: Found, byHost: Record<string, Found> = {}): Snapshot {
  const surveys = [...config.nodes.controllers, ...config.nodes.compute_nodes].map(({hostname, ip_address}) => [
    hostname,
    seen(survey(ip_address, {...everywhere, ...byHost[hostname]})),
  ]);
  return withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys));
}
