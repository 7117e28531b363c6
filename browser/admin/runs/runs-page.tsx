// Lists the runs started from the portal on this controller.

import type {ReactNode} from 'react';
import {type ListedRun, listRuns} from '../../shared/api/runs.ts';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {usePlanWords} from '../../shared/plan/use-plan-words.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {type RunLine, RunTable} from './run-table.tsx';
import {RunState} from './run-words.tsx';

export function RunsPage(): ReactNode {
  const t = useTranslate();
  const read = usePlanWords();
  const resource = useResource(listRuns(), 10);
  return (
    <>
      <PageHead title={t('runs.page')} lead={t('runs.lead')} />
      <ResourceView resource={resource}>
        {({runs}) => (
          <Panel title={t('runs.page')} flush>
            {runs.length === 0 ? (
              <EmptyState>{t('runs.empty')}</EmptyState>
            ) : (
              <RunTable
                lines={[...runs].sort((a, b) => b.startedAt - a.startedAt).map((run) => lineOf(run, read(run.title)))}
              />
            )}
          </Panel>
        )}
      </ResourceView>
    </>
  );
}

function lineOf({runId, startedAt, endedAt, state, result, user, reason}: ListedRun, title: string): RunLine {
  return {
    ...{key: runId, at: startedAt, who: user, reason},
    tookMs: endedAt === null ? null : endedAt - startedAt,
    what: <Link to={`runs/${runId}`}>{title}</Link>,
    result: <RunState state={state} result={result} />,
  };
}
