title: {en: Terminal on the controller, ko: 컨트롤러 터미널}
serve: terminal
on: controller
role: operator
script: exec "$SHELL" -l
