// Shows the end of a job's output, and follows it while the job runs.

import {Switch} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useMemo, useRef, useState} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {terminalText} from '../../../src/base/core/terminal-text.ts';
import type {Job, OutputStream} from '../api/jobs.ts';
import {ChoiceRow} from '../kit/choice-row.tsx';
import {FailureNote} from '../kit/failure-note.tsx';
import {Panel} from '../kit/panel.tsx';
import {RawText} from '../kit/raw-text.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {useOutput} from './use-output.ts';

const streams: readonly OutputStream[] = ['stdout', 'stderr'];

export function JobOutput({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  const [stream, setStream] = useState<OutputStream>('stdout');
  const [follow, setFollow] = useState(true);
  const {tail, failure, again} = useOutput(job, stream);
  const place = useRef<HTMLDivElement>(null);
  const written = tail?.text ?? '';
  const shownText = useMemo(() => terminalText(written), [written]);
  const length = written.length;
  useEffect(() => {
    const shown = place.current?.querySelector('section');
    if (follow && length > 0 && shown !== null && shown !== undefined) shown.scrollTop = shown.scrollHeight;
  }, [follow, length]);
  const aside = (
    <>
      {tail !== null && tail.from > 0 && (
        <span>{t('job.output-cut', {bytes: formatBytes(tail.to - tail.from), size: formatBytes(tail.size)})}</span>
      )}
      {job.phase === 'running' && (
        <Switch
          size="xs"
          label={t('job.follow')}
          checked={follow}
          onChange={(event) => setFollow(event.currentTarget.checked)}
        />
      )}
      <ChoiceRow
        label={t('job.output')}
        options={streams}
        word={(one) => t(`job.${one}`)}
        chosen={stream}
        choose={setStream}
      />
    </>
  );
  return (
    <Panel title={t('job.output')} aside={aside}>
      {failure !== null && <FailureNote failure={failure} again={again} />}
      {tail !== null && (
        <>
          <p className="quiet mono">{tail.path}</p>
          <div ref={place}>
            {shownText === '' ? (
              <p className="quiet">{t('job.output-empty')}</p>
            ) : (
              <RawText title={tail.path} text={shownText} tall />
            )}
          </div>
        </>
      )}
    </Panel>
  );
}
