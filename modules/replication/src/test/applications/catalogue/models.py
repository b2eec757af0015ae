from django.db import models


class Product(models.Model):
    name = models.CharField(max_length=99)
    price = models.IntegerField(default=1)
