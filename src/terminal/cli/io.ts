// The streams, environment and terminal that a command may use. They are passed in, so that tests can replace them.

export type CliIo = {
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  readonly stdoutIsTty: boolean;
  readonly stdinIsTty: boolean;
  /** Prompts on the terminal, without echo if `hidden` is set. Rejects with `usage` if there is no terminal. */
  readonly ask: (question: string, options?: {readonly hidden?: boolean}) => Promise<string>;
  /** Aborts on the first Ctrl-C or SIGTERM. */
  readonly signal: AbortSignal;
};
