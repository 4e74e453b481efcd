name: Ask for a regrade
description: If a check is wrong about your code
title: Regrade request
labels: [regrade]
body:
  - type: input
    id: lab
    attributes:
      label: Lab
      description: The number of the lab
    validations:
      required: true
  - type: input
    id: check
    attributes:
      label: Check
      description: Its name on your feedback page
    validations:
      required: true
  - type: textarea
    id: reason
    attributes:
      label: Why is your code right?
      description: Point to the lines in your code and to the requirement in the handout.
    validations:
      required: true
