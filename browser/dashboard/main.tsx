// The entry point of the dashboard: overview, jobs, apps, submitting, files and profile.

import {
  IconApps,
  IconChartBar,
  IconFolder,
  IconHome,
  IconLayoutDashboard,
  IconListCheck,
  IconPlayerPlay,
  IconUser,
} from '@tabler/icons-react';
import {start} from '../shared/frame/start.tsx';
import {ReportPage} from '../shared/report/report-page.tsx';
import {AppsPage} from './apps/apps-page.tsx';
import {FilesPage} from './files/files-page.tsx';
import {JobsPage} from './jobs/jobs-page.tsx';
import {MyJobPage} from './jobs/my-job-page.tsx';
import {MyOverviewPage} from './my-overview/my-overview-page.tsx';
import {GlancePage} from './overview/glance-page.tsx';
import {ProfilePage} from './profile/profile-page.tsx';
import {SubmitPage} from './submit/submit-page.tsx';

const myOverview = {title: 'mine.title', icon: IconHome, draw: () => <MyOverviewPage />} as const;
const staff = ['operator', 'admin'] as const;

start('dashboard', [
  {...myOverview, word: '', key: 'h', onlyFor: ['user']},
  {word: '', title: 'glance.title', icon: IconLayoutDashboard, key: 'h', onlyFor: staff, draw: () => <GlancePage />},
  {...myOverview, word: 'overview', key: 'o', onlyFor: staff},
  {
    word: 'jobs',
    title: 'jobs.mine',
    icon: IconListCheck,
    key: 'j',
    draw: ([id]) => (id === undefined ? <JobsPage /> : <MyJobPage id={id} />),
  },
  {word: 'apps', title: 'apps.title', icon: IconApps, key: 'a', draw: (words) => <AppsPage words={words} />},
  {word: 'submit', title: 'submit.title', icon: IconPlayerPlay, key: 's', draw: () => <SubmitPage />},
  {word: 'files', title: 'files.title', icon: IconFolder, key: 'f', draw: () => <FilesPage />},
  {word: 'usage', title: 'report.own', icon: IconChartBar, key: 'u', draw: () => <ReportPage scope="own" />},
  {word: 'profile', title: 'profile.title', icon: IconUser, key: 'p', draw: () => <ProfilePage />},
]);
