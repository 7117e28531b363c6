title: {en: Desktop, ko: 데스크톱}
serve: vnc
needs: [Xtigervnc, xauth, dbus-run-session, xfce4-session|openbox]
fields:
  hours: {label: {en: Hours, ko: 시간}, type: number, default: 2, min: 1, max: 72}
  cores: {label: {en: Cores, ko: 코어 수}, type: number, default: 1, min: 1, max: 256}
  memory: {label: {en: 'Memory, such as 4G', ko: '메모리(예: 4G)'}, optional: true}
  gpus: {label: GPU, type: number, min: 1, max: 16, optional: true}
slurm: {timeLimit: '{hours}h', cpusPerTask: '{cores}', memory: '{memory}', gpus: '{gpus}'}
script: |
  set -e
  export XAUTHORITY=$PRIVATE/xauthority XDG_RUNTIME_DIR=$PRIVATE XDG_CONFIG_DIRS=$PRIVATE:/etc/xdg NO_AT_BRIDGE=1
  cookie=$(mcookie)
  touch "$XAUTHORITY"
  echo "add :0 . $cookie" | xauth -q
  mkfifo "$PRIVATE/display"
  Xtigervnc -displayfd 3 -auth "$XAUTHORITY" -nolisten tcp -rfbport -1 -rfbunixpath "$SOCKET" \
    -SecurityTypes None -AlwaysShared -SendPrimary=0 -UseBlacklist=0 -geometry 1280x800 -depth 24 3>"$PRIVATE/display" &
  read -r number <"$PRIVATE/display"
  export DISPLAY=:$number
  echo "add $DISPLAY . $cookie" | xauth -q
  if command -v fcitx5 >/dev/null; then
    export GTK_IM_MODULE=fcitx QT_IM_MODULE=fcitx XMODIFIERS=@im=fcitx
    mkdir "$PRIVATE/fcitx5"
    printf '%s\n' '[Groups/0]' Name=Default 'Default Layout=us' DefaultIM=hangul '[Groups/0/Items/0]' Name=keyboard-us \
      '[Groups/0/Items/1]' Name=hangul '[GroupOrder]' 0=Default >"$PRIVATE/fcitx5/profile"
  fi
  # The default taskbar is black, as the empty desktop is.
  printf '%s\n' 'rounded = 0' 'background_color = #33424f 100' 'rounded = 4' 'background_color = #566471 100' \
    'panel_items = TSC' 'panel_size = 100% 32' 'panel_background_id = 1' 'task_background_id = 2' 'task_padding = 6 2 4' \
    'task_maximum_size = 200 28' 'taskbar_padding = 4 2 4' 'task_font_color = #ffffff 100' 'mouse_left = toggle_iconify' \
    'time1_format = %H:%M' 'clock_padding = 8 0' 'clock_font_color = #ffffff 100' >"$PRIVATE/tint2rc"
  exec dbus-run-session sh -c '
    fcitx5 &
    command -v xfce4-session >/dev/null && XDG_CURRENT_DESKTOP=XFCE XDG_MENU_PREFIX=xfce- exec xfce4-session
    exec openbox --startup "sh -c \"tint2 -c $PRIVATE/tint2rc & x-terminal-emulator\""'
