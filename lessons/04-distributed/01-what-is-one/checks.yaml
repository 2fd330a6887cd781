together:
  goal: set a temperature on two panels at the same time
  points: 1
  expect:
    - compose: { services: { kitchen: {}, attic: {}, cellar: {} } }
    - history: { in: kitchen, key: living, holds: [{ kind: put, node: kitchen, outcome: done }, { kind: put, node: attic, outcome: done }] }
  why:
    history.missing: "Set the temperature of the living room twice at once: in the kitchen and in the attic. The command is in the text."
  hints:
    - "Let two of the panels write."
    - "With & between them, two commands run at the same time. The key is called living."
    - |
      ```bash run
      docker exec kitchen labctl put living 19 & docker exec attic labctl put living 23 & wait
      ```

alone:
  goal: freeze a panel, kill it, and compare what the others see
  points: 2
  needs: [together]
  questions:
    same:
      ask: "How can the kitchen tell a frozen panel from a dead one?"
      choices:
        - "The status says which it is"
        - "A dead one answers with an error"
        - "Not at all: in both cases no answer comes"
  expect:
    - event: { type: container, action: pause, attributes: { name: attic } }
    - event: { type: container, action: die, attributes: { name: attic } }
    - answer:
        question: same
        accept: "Not at all: in both cases no answer comes"
        explain: "Compare what `labctl status` says of the attic: once with the frozen panel, once with the dead one. Is there a difference by which the kitchen could tell?"
    - container: { name: attic, state: running }
  why:
    event.never: "The panel in the attic has to be frozen once (`docker pause attic`) and killed once (`docker kill attic`)."
    container.exited: "Bring the panel back: `docker start attic`"
    container.paused: "The panel is still frozen: `docker unpause attic`"
  accepts:
    - name: restarted, which ends the program too
      run:
        - "docker pause attic"
        - "docker exec kitchen labctl put bath 21"
        - "docker unpause attic"
        - "docker restart -t 1 attic"
        - "#: answer same = Not at all: in both cases no answer comes"
  hints:
    - "Pause, look, unpause, kill, look, start."
    - "`labctl status` shows what the kitchen hears from the others. Does it differ?"
    - |
      ```bash run
      docker pause attic
      docker unpause attic
      docker kill attic
      docker start attic
      ```

      For the question: no answer is no answer.

clock:
  goal: find the panel that makes the bathroom cold
  points: 3
  needs: [alone]
  questions:
    wins:
      ask: "The cellar says 15, and Rosa says 21 after that. Which setting stays when the line is back?"
      choices: ["15", "21"]
    panel:
      ask: "Which panel has the wrong clock?"
      choices: [kitchen, attic, cellar]
  expect:
    - history: { in: kitchen, key: bath, holds: [{ kind: put, node: cellar, outcome: done }] }
    - link: { between: [kitchen, cellar], state: open }
    - history: { in: kitchen, key: bath, lost: true, converged: true }
    - answer:
        question: wins
        accept: "15"
        explain: "The panels kept the other one. Look: `docker exec kitchen labctl get bath`. The next question leads to the reason."
    - answer:
        question: panel
        accept: cellar
        explain: "The status has a column ITS CLOCK."
  why:
    history.missing: "Let the evening happen: cut off the cellar, set 15 there, and then 21 in the kitchen."
    history.not-lost: "No setting is lost yet. Cut off the cellar first, set 15 there, then 21 in the kitchen, and connect the cellar again."
    link.cut: "The cellar is still cut off: `docker network connect house cellar`"
  wrong:
    - name: no cut
      run:
        - "docker exec cellar labctl put bath 15"
        - "until docker exec kitchen labctl get bath | grep 15; do sleep 1; done"
        - "docker exec kitchen labctl put bath 21"
        - "#: answer wins = 21"
        - "#: answer panel = cellar"
      code: history.not-lost
  hints:
    - "Cut, set 15 in the cellar, set 21 in the kitchen, connect. Then compare the clocks."
    - "`docker network disconnect house cellar` cuts the line. `labctl status` shows each panel's clock."
    - "Run the commands of the text from top to bottom. 15 stays, because the cellar's clock is an hour ahead."

repair:
  goal: set the clock right, and see the later setting win
  points: 2
  needs: [clock]
  expect:
    - history: { in: kitchen, key: hall, holds: [{ kind: put, node: cellar, outcome: done }, { kind: put, node: kitchen, outcome: done }] }
    - link: { between: [kitchen, cellar], state: open }
    - history: { in: kitchen, key: hall, lost: true, converged: true } # lost: neither knew of the other, so the line was cut
    - exec: { in: cellar, argv: [labctl, get, hall], stdout: "^21", reads: true, wanted: "the hall at 21 degrees" }
  why:
    history.missing: "Repeat the evening with the hall: cut off the cellar, set 15 there, then 21 in the kitchen."
    history.not-lost: "The cellar was not cut off, so the panels had no need to compare clocks. Cut it off before you set the two temperatures."
    link.cut: "Connect the cellar again: `docker network connect house cellar`"
    exec.wrong-output: "The hall is not at 21. While the cellar is cut off, 15 has to be set there first, and 21 in the kitchen after that. If you did so, the cellar's clock is still wrong: set it while all three are connected, then repeat the evening."
  hints:
    - "First the clock of the panel that you found, then the same evening again."
    - "`labctl set --only cellar skew=0s` sets the clock. Then disconnect, put hall 15 in the cellar, put hall 21 in the kitchen, connect."
    - |
      ```bash run
      docker exec kitchen labctl set --only cellar skew=0s
      docker network disconnect house cellar
      docker exec cellar labctl put hall 15
      docker exec kitchen labctl put hall 21
      docker network connect house cellar
      ```
