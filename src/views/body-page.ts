// Chooses the page to draw for the top layer.

import {topLayer} from '../terminal/state/console-state.ts';
import {acknowledgePage} from './acknowledge-page.ts';
import {actionsPage} from './actions-page.ts';
import {commandsPage} from './commands-page.ts';
import {confirmPage} from './confirm-page.ts';
import {controllerPage} from './controller-page.ts';
import {drillPage} from './drill-page.ts';
import {eventsPage} from './events-page.ts';
import {evidencePage} from './evidence-page.ts';
import {formPage} from './form-page.ts';
import {helpPage} from './help-page.ts';
import {incidentPage, incidentsPage} from './incidents-page.ts';
import {logsPage} from './logs-page.ts';
import {overviewPage} from './overview-page.ts';
import type {Page, PageContext} from './page.ts';
import {phasesPage} from './phases-page.ts';
import {planPage} from './plan-page.ts';
import {questionPage} from './question-page.ts';
import {readingPage} from './reading-page.ts';
import {runPage} from './run-page.ts';
import {runsPage} from './runs-page.ts';
import {servicePage} from './services/service-page.ts';
import {sitesPage} from './sites-page.ts';
import {planStepPage, stepPage} from './step-page.ts';
import {jobPage} from './workload/job-page.ts';
import {jobsPage} from './workload/jobs-page.ts';
import {nodesPage} from './workload/nodes-page.ts';
import {slurmTablePage} from './workload/slurm-table-page.ts';

let lastPage: (PageContext & {readonly page: Page}) | undefined;

/**
 * Memoised, because each state needs its page three times: to detect a visible change, to draw, and for the next key.
 */
export function bodyPage(context: PageContext): Page {
  const {state, style, size} = context;
  if (
    lastPage?.state !== state ||
    lastPage.style !== style ||
    lastPage.size.width !== size.width ||
    lastPage.size.height !== size.height
  )
    lastPage = {...context, page: pageOfLayer(context)};
  return lastPage.page;
}

function pageOfLayer(context: PageContext): Page {
  const layer = topLayer(context.state);
  switch (layer.kind) {
    case 'overview':
      return overviewPage(context);
    case 'service':
      return servicePage({...context, service: layer.service});
    case 'controller':
      return controllerPage(context, layer);
    case 'reading':
      return readingPage(context, layer);
    case 'evidence':
      return evidencePage(context, layer);
    case 'jobs':
      return jobsPage(context, layer);
    case 'job':
      return jobPage(context, layer);
    case 'nodes':
      return nodesPage(context, layer);
    case 'slurm-table':
      return slurmTablePage(context, layer);
    case 'runs':
      return runsPage(context, layer);
    case 'run':
      return runPage(context, layer);
    case 'drill':
      return drillPage(context, layer);
    case 'step':
      return stepPage(context, layer);
    case 'help':
      return helpPage(context, layer);
    case 'events':
      return eventsPage(context, layer);
    case 'acknowledge':
      return acknowledgePage(context, layer);
    case 'incidents':
      return incidentsPage(context, layer);
    case 'incident':
      return incidentPage(context, layer);
    case 'sites':
      return sitesPage(context, layer);
    case 'actions':
      return actionsPage(context, layer);
    case 'choose':
    case 'field':
      return formPage(context, layer);
    case 'logs':
      return logsPage(context, layer, false);
    case 'log-filter': {
      const logs = context.state.layers.find((one) => one.kind === 'logs');
      return logs === undefined ? {rows: [], items: null, last: 0} : logsPage(context, logs, true);
    }
    case 'phases':
      return phasesPage(context, layer);
    case 'plan':
      return planPage(context, layer);
    case 'plan-step':
      return planStepPage(context, layer.step);
    case 'confirm':
      return confirmPage(context, layer);
    case 'commands':
      return commandsPage(context, layer);
    case 'attach':
    case 'operate':
    case 'cancel':
    case 'quit':
      return questionPage(context, layer);
  }
}
