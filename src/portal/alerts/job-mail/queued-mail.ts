// Parses a file that slurmctld's MailProg has queued. The job's owner chooses the recipients and part of the subject.

import {cleanText} from '../../../base/core/clean-text.ts';

export type QueuedMail = {
  readonly file: string;
  readonly queuedAt: number;
  /** Empty before Slurm 21.08. */
  readonly user: string;
  readonly recipients: readonly string[];
  /** Slurm's own subject, on one line. */
  readonly subject: string;
  /** The ID of the job, task or array, if the mail says that it has finished. */
  readonly finishedJob: string | null;
};

const maxRecipients = 5;
const maxSubjectLength = 400;
/** `%`, `!` and quotes are left out, because some servers route by them. */
const address = /^\w[\w.+'=-]{0,63}@[a-z\d][a-z\d.-]{0,252}$/i;

/** The file has four fields, each ending in NUL: its format, the user, the recipients and the subject. */
export function parseQueuedMail(file: string, content: string): QueuedMail | {readonly refusal: string} {
  const [format, user = '', to = '', fullSubject = '', ...rest] = content.split('\0');
  const queuedAt = Number(/^(\d+)\d{6}-/.exec(file)?.[1]);
  if (format !== '1' || rest.length !== 1 || Number.isNaN(queuedAt)) return {refusal: `${file} is damaged`};
  const subject = oneLine(fullSubject);
  const recipients = [...new Set(to.split(',').map((each) => each.trim()))];
  if (recipients.length > maxRecipients || !recipients.every((each) => address.test(each)))
    return {refusal: `${subject}: "${oneLine(to)}" is not a list of 1 to ${maxRecipients} mail addresses`};
  const job = /^Slurm (?:Array \w+ )?Job_id=(\d+(?:_\d+)?)/i.exec(fullSubject)?.[1];
  const finishedJob = job !== undefined && / (Ended|Failed)(,|$)/.test(fullSubject) ? job : null;
  return {file, queuedAt, user, recipients, subject, finishedJob};
}

/** The middle is left out of a long text, because the result of the job follows its name. */
function oneLine(text: string): string {
  const line = cleanText(text).replaceAll(/\s+/g, ' ');
  const half = maxSubjectLength / 2;
  return line.length <= maxSubjectLength ? line : cleanText(`${line.slice(0, half)}…${line.slice(-half)}`);
}
