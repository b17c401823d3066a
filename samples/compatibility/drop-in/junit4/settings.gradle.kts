rootProject.name = "shop-with-junit4"
